import { expect, test } from "vitest";
import { clusterPlan, images } from "../../../topology/kubernetes/testing.js";
import type { ClusterFacts } from "./facts.js";
import { evaluateCluster } from "./run.js";
import { type ClusterCheckSpec, clusterCheckSpec } from "./spec.js";

/** The spec of a network with 16 pods, 4 of which are brokers. */
const spec = clusterCheckSpec(clusterPlan({ "cluster.storageClass": "ssd" }), images, "3f9a");
const node = { status: { allocatable: { cpu: "8", memory: "32Gi" } } };
const ssd = { metadata: { name: "ssd" }, provisioner: "disk.example.com" };
const healthyFacts: ClusterFacts = {
  ...{ version: "v1.34.1-eks", namespace: {}, records: undefined, gateway: undefined, hasRoutes: true },
  ...{
    nodes: Array(4).fill(node),
    classes: [ssd],
    drivers: [{ metadata: { name: ssd.provisioner }, spec: {} }],
  },
  ...{ volumes: [], denied: [], quotas: [], pods: [], claims: [], named: [], refusals: [] },
};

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
  quotas: [{ spec: { hard: { pods: "16" } }, status: { used: { pods: "1" } } }],
  pods: [{ metadata: { labels: { "consortium.pod": pod } }, spec: { containers: [] } }],
});
const staticVolumes = (count: number) => ({
  classes: [{ ...ssd, provisioner: "kubernetes.io/no-provisioner" }],
  volumes: Array(count).fill({
    spec: { storageClassName: "ssd", capacity: { storage: "200Gi" } },
    status: { phase: "Available" },
  }),
});
const routed = {
  outside: { type: "TLSRoute", host: "a.example", port: 443, gateway: { name: "front", namespace: "edge" } },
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
    { denied: ["create pods"], refusals: ["forbidden"] },
  ],
  [
    "a Pod Security level that rejects the pods",
    "fail admission",
    { refusals: ["violates PodSecurity", "violates PodSecurity"] },
  ],
  ["another network in the namespace", "fail namespace", { records: { network: "other" } }],
  [
    "an unmanaged Service with a planned name",
    "fail namespace",
    { named: [{ kind: "Service", metadata: { name: "kafka1" } }] },
  ],
  ["a node tainted for other workloads", "fail nodes", tainted("gpu")],
  ["a node tainted for this stack", "", tainted("pool"), { nodes: { pool: "x" } }],
  ["a cordoned node", "", tainted("node.kubernetes.io/unschedulable")],
  ["members that may share a node", "", tainted("gpu"), { spread: "preferred" }],
  ["too little total capacity", "warn nodes", { nodes: [node] }, { spread: "preferred" }],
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
    ({ verdict }) => verdict !== "pass",
  );
  expect(open.map(({ verdict, check }) => `${verdict} ${check}`).join(", ")).toBe(expected);
});
