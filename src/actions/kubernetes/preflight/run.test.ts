import { expect, test } from "vitest";
import { parse } from "yaml";
import { clusterPlan, images } from "../../../../test/support/topology/cluster.js";
import type { Manifest } from "../../../topology/plan/kubernetes/objects.js";
import { withLive } from "./dry-run.js";
import type { ClusterFacts } from "./facts.js";
import { evaluateCluster } from "./run.js";
import { type ClusterCheckSpec, clusterCheckSpec } from "./spec.js";

/** The spec of a network with 16 pods, 4 of which are brokers. */
const spec = clusterCheckSpec(clusterPlan({ "cluster.storageClass": "ssd" }), images, "3f9a");
const node = { status: { allocatable: { cpu: "8", memory: "32Gi" } } };
const small = { status: { allocatable: { cpu: "8", memory: "1Gi" } } };
const large = { status: { allocatable: { cpu: "32", memory: "128Gi" } } };
const ssd = { metadata: { name: "ssd" }, provisioner: "disk.example.com" };
const healthyFacts: ClusterFacts = {
  version: "v1.34.1-eks",
  namespace: {},
  records: undefined,
  gateway: undefined,
  hasRoutes: true,
  nodes: Array(4).fill(node),
  classes: [ssd],
  drivers: [{ metadata: { name: ssd.provisioner }, spec: {} }],
  volumes: [],
  denied: [],
  quotas: [],
  claims: [],
  existing: [],
  dryRuns: withLive(spec.objects, []),
};

const existing = (one: Omit<Manifest, "apiVersion">) => {
  const all = [{ ...one, apiVersion: "v1" }];
  return { existing: all, dryRuns: withLive(spec.objects, all) };
};
const refused = (refusal: string) => ({
  dryRuns: healthyFacts.dryRuns.map((one) => (one.object.kind === "Pod" ? { ...one, refusal } : one)),
});
const planned = (changes: Record<string, unknown>) => ({
  dryRuns: withLive(clusterCheckSpec(clusterPlan(changes), images, "3f9a").objects, []),
});
const priorityQuota = {
  quotas: [
    {
      spec: {
        hard: { pods: "1" },
        scopeSelector: {
          matchExpressions: [{ scopeName: "PriorityClass", operator: "In", values: ["high"] }],
        },
      },
    },
  ],
};
const egressPolicy = (egress: object[], matchLabels = {}) =>
  existing({
    kind: "NetworkPolicy",
    metadata: { name: "other" },
    spec: { podSelector: { matchLabels }, policyTypes: ["Egress"], egress },
  });

const tainted = (key: string) => ({
  nodes: [node, node, node, { ...node, spec: { taints: [{ key, value: "x", effect: "NoSchedule" }] } }],
});
const claim = (storage: string, more: object = { volumeName: "pv" }) => ({
  claims: [
    {
      metadata: { name: "prod-kafka1-data", labels: { "consortium.network": "3f9a" } },
      spec: { storageClassName: "ssd", resources: { requests: { storage } }, ...more },
    },
  ],
});
const quotaBeside = (pod: string) => ({
  quotas: [{ spec: { hard: { pods: "17" } }, status: { used: { pods: "1" } } }],
  ...existing({
    kind: "Pod",
    metadata: { name: "x", labels: { "consortium.pod": pod } },
    spec: { containers: [] },
  }),
});
const staticVolumes = (count: number) => ({
  classes: [{ ...ssd, provisioner: "kubernetes.io/no-provisioner" }],
  volumes: Array(count).fill({
    spec: { storageClassName: "ssd", capacity: { storage: "200Gi" } },
    status: { phase: "Available" },
  }),
});
const routed = {
  outside: {
    type: "TLSRoute",
    host: "a.example",
    port: 443,
    gateway: { name: "front", namespace: "edge" },
    annotations: {},
    services: {},
  },
} as const;
const listening = (mode: string, from: string) => ({
  gateway: { spec: { listeners: [{ tls: { mode }, allowedRoutes: { namespaces: { from } } }] } },
});

test.each<[string, string, Partial<ClusterFacts>, Partial<ClusterCheckSpec>?]>([
  ["a suitable cluster", "", {}],
  ["an untested version", "warn kubernetes", { version: "v1.36.0" }],
  ["a version that is too old", "fail kubernetes", { version: "v1.29.9" }],
  [
    "permissions in the namespace only",
    "warn nodes, warn storage class",
    { namespace: "hidden", nodes: "hidden", classes: "hidden" },
  ],
  [
    "a missing permission that also fails the dry run",
    "fail rights",
    { denied: ["create pods"], ...refused("forbidden") },
  ],
  ["a Pod Security level that rejects the pods", "fail admission", refused("violates PodSecurity")],
  ["another network in the namespace", "fail namespace", { records: { network: "other" } }],
  [
    "an unmanaged Service with a planned name",
    "fail namespace",
    existing({ kind: "Service", metadata: { name: "kafka1" } }),
  ],
  ["a node tainted for other workloads", "warn nodes", tainted("gpu")],
  ["a node tainted for this stack", "", { ...tainted("pool"), ...planned({ "cluster.nodes.pool": "x" }) }],
  [
    "a toleration for another effect",
    "warn nodes",
    {
      ...tainted("gpu"),
      ...planned({ "cluster.tolerations": [{ operator: "Exists", effect: "NoExecute" }] }),
    },
  ],
  ["a quota for another priority class", "", priorityQuota],
  [
    "a quota for the pods' priority class",
    "fail quota",
    { ...priorityQuota, ...planned({ "cluster.priorityClass": "high" }) },
  ],
  ["a quota that only the API server reports", "fail admission", refused("exceeded quota")],
  [
    "a refusal before the namespace exists",
    "warn admission",
    { ...refused("no"), namespace: undefined },
    { createNamespace: true },
  ],
  ["a policy that allows only DNS", "fail egress", egressPolicy([{ ports: [{ port: 53 }] }])],
  ["a policy that allows some egress", "warn egress", egressPolicy([{ to: [{ podSelector: {} }] }])],
  ["a policy that allows all egress", "", egressPolicy([{}])],
  ["a policy for other pods", "", egressPolicy([], { app: "shop" })],
  ["a cordoned node", "", tainted("node.kubernetes.io/unschedulable")],
  ["a node that Karpenter removes", "", tainted("karpenter.sh/disrupted")],
  ["a node that the Cluster Autoscaler removes", "", tainted("ToBeDeletedByClusterAutoscaler")],
  [
    "a node that a cloud has yet to initialise",
    "",
    tainted("node.cloudprovider.kubernetes.io/uninitialized"),
  ],
  ["members that may share a node", "", tainted("gpu"), { spread: "preferred" }],
  ["too little total capacity", "warn nodes", { nodes: [node] }, { spread: "preferred" }],
  [
    "enough capacity, but only in nodes that are smaller than a pod",
    "warn nodes",
    { nodes: Array(200).fill(small) },
  ],
  ["large nodes for only three of four brokers", "warn nodes", { nodes: [large, large, large, small] }],
  [
    "the same nodes for members that may share one",
    "",
    { nodes: [large, large, large, small] },
    { spread: "preferred" },
  ],
  ["no default class", "fail storage class", {}, { storageClass: undefined }],
  ["a class without its driver", "warn storage class", { drivers: [] }],
  ["a static volume for each claim", "", staticVolumes(16)],
  ["one static volume too few", "fail storage class", staticVolumes(15)],
  [
    "a claim that is pending with the previous class",
    "fail storage class",
    claim("200Gi", { storageClassName: "sdd" }),
  ],
  ["a volume that would shrink", "fail volume size", claim("1Ti")],
  ["a volume that cannot expand", "fail volume size", claim("100Gi")],
  ["a volume that can expand", "", { ...claim("100Gi"), classes: [{ ...ssd, allowVolumeExpansion: true }] }],
  ["a quota that is just sufficient", "", quotaBeside("kafka1")],
  ["the same quota with a chaincode awaiting removal", "fail quota", quotaBeside("old-chaincode")],
  ["a gateway that passes TLS through", "", listening("Passthrough", "All"), routed],
  ["a gateway that terminates TLS", "fail gateway", listening("Terminate", "All"), routed],
  ["a gateway limited to its own namespace", "fail gateway", listening("Passthrough", "Same"), routed],
])("the cluster preflight for %s reports the problems %j", (...[, expected, facts, requested]) => {
  const open = evaluateCluster({ ...spec, ...requested }, { ...healthyFacts, ...facts }).filter(
    ({ verdict }) => verdict === "warn" || verdict === "fail",
  );
  expect(open.map(({ verdict, check }) => `${verdict} ${check}`).join(", ")).toBe(expected);
});

test("a cluster that rejects the stack's SELinux level names the setting that omits it", () => {
  const reason = 'spec.securityContext.seLinuxOptions.level: Invalid value: "s0:c1,c600": must be s0:c26,c5';
  const rows = evaluateCluster(spec, { ...healthyFacts, ...refused(reason) });
  expect(rows.filter(({ verdict }) => verdict === "fail")).toMatchObject([
    { check: "admission", remedy: "set cluster.seLinuxLevel: cluster" },
  ]);
});

/** Returns the warnings and failures for a stack file. */
function problems(changes: Record<string, unknown>, facts: Partial<ClusterFacts>, live: Manifest[] = []) {
  const own = clusterCheckSpec(clusterPlan({ "cluster.storageClass": "ssd", ...changes }), images, "3f9a");
  return evaluateCluster(own, { ...healthyFacts, dryRuns: withLive(own.objects, live), ...facts }).filter(
    ({ verdict }) => verdict === "warn" || verdict === "fail",
  );
}

test.each([0, 2])("%d nodes for four brokers get a warning that keeps the fault tolerance", (count) => {
  const facts = { nodes: Array(count).fill(node) };
  const remedy = "if the cluster autoscales, set cluster.colocate: preferred; otherwise add nodes";
  expect(problems({}, facts)).toMatchObject([{ verdict: "warn", found: `${count}`, remedy }]);
  expect(problems({ "cluster.colocate": "preferred" }, facts)).toMatchObject([
    { verdict: "warn", remedy: "unless the cluster autoscales, add nodes" },
  ]);
});

const k3s = { version: "v1.34.1+k3s1", hasServiceLb: true };
const balancers = (more: object = {}) => ({
  "cluster.outside": { type: "LoadBalancer", sourceRanges: ["10.0.0.0/8"], ...more },
});

test("on k3s, load balancers that share a port are refused, and the remedy gives each its own", () => {
  const rows = problems(balancers(), k3s);
  expect(rows).toMatchObject([{ verdict: "fail", found: "3 on port 7050, 3 on port 7051" }]);
  const services = parse(rows[0]?.remedy?.replace("add to cluster.outside.services: ", "") ?? "");
  expect(Object.values(services)).toEqual([7052, 7053, 7054, 7055].map((port) => ({ port })));
  expect(problems(balancers({ services }), k3s)).toEqual([]);
});

test.each([
  ["ServiceLB is not seen", {}, { hasServiceLb: false }, ["warn"]],
  ["another controller serves their class", { class: "example.com/lb" }, {}, []],
  ["the cluster is not k3s", {}, { version: "v1.34.1" }, []],
])("load balancers may share a port if %s", (_, outside, facts, verdicts) => {
  expect(problems(balancers(outside), { ...k3s, ...facts }).map(({ verdict }) => verdict)).toEqual(verdicts);
});

test("on k3s, load balancers that have their addresses may share a port", () => {
  const { objects } = clusterCheckSpec(clusterPlan(balancers()), images, "3f9a");
  const status = { loadBalancer: { ingress: [{ ip: "10.0.0.9" }] } };
  const live = objects.filter(({ kind }) => kind === "Service").map((one) => ({ ...one, status }));
  expect(problems(balancers(), k3s, live)).toEqual([]);
});

test.each([
  { length: 34, version: "v1.34.1-eks-113cf36", restrictEgress: false, remedies: [] },
  {
    length: 35,
    version: "v1.34.1-eks-113cf36",
    restrictEgress: false,
    remedies: ["set cluster.restrictEgress: true"],
  },
  { length: 35, version: "v1.34.1-eks-113cf36", restrictEgress: true, remedies: [] },
  { length: 35, version: "v1.34.1-gke.1", restrictEgress: false, remedies: [] },
])(
  "on $version with restrictEgress: $restrictEgress, a peer's name of $length characters needs $remedies",
  ({ length, version, restrictEgress, remedies }) => {
    const peer = `fabric.organizations.Org1.peers.${"p".repeat(length)}`;
    const port = { "fabric.channels.mychannel.chaincodes.mycc.port": 21_000 };
    const rows = problems(
      { [peer]: "cluster", ...port, "cluster.restrictEgress": restrictEgress },
      { version },
    );
    expect(rows.map(({ remedy }) => remedy)).toEqual(remedies);
  },
);
