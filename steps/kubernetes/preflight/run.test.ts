import { expect, test } from "vitest";
import { clusterPlan, images } from "../../../topology/kubernetes/testing.js";
import type { ClusterFacts } from "./facts.js";
import { judgeCluster } from "./run.js";
import { type ClusterCheckSpec, clusterCheckSpec } from "./spec.js";

/** 16 pods, 4 of them brokers. */
const spec = clusterCheckSpec(clusterPlan({ "cluster.storageClass": "ssd" }), images, "3f9a");
const node = { status: { allocatable: { cpu: "8", memory: "32Gi" } } };
const ssd = { metadata: { name: "ssd" }, provisioner: "disk.example.com" };
const good: ClusterFacts = {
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
const byHand = (count: number) => ({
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
  ["a fit cluster", "", {}],
  ["a version that we have not run", "warn kubernetes", { version: "v1.36.0" }],
  ["one that is too old", "fail kubernetes", { version: "v1.29.9" }],
  [
    "rights in the namespace only",
    "warn nodes, warn storage class",
    { namespace: "hidden", nodes: "hidden", classes: "hidden" },
  ],
  [
    "a missing right, for which the dry run fails too",
    "fail rights",
    { denied: ["create pods"], refusals: ["forbidden"] },
  ],
  [
    "a pod-security level that forbids",
    "fail admission",
    { refusals: ["violates PodSecurity", "violates PodSecurity"] },
  ],
  ["another network in the namespace", "fail namespace", { records: { network: "other" } }],
  [
    "somebody's Service of our name",
    "fail namespace",
    { named: [{ kind: "Service", metadata: { name: "kafka1" } }] },
  ],
  ["a node for others", "fail nodes", tainted("gpu")],
  ["a node for us", "", tainted("pool"), { nodes: { pool: "x" } }],
  ["a cordoned node", "", tainted("node.kubernetes.io/unschedulable")],
  ["members that may share a node", "", tainted("gpu"), { spread: "preferred" }],
  ["too little room in all", "warn nodes", { nodes: [node] }, { spread: "preferred" }],
  ["no default class", "fail storage class", {}, { storageClass: undefined }],
  ["a class without its driver", "warn storage class", { drivers: [] }],
  ["a volume by hand for each claim", "", byHand(16)],
  ["one too few", "fail storage class", byHand(15)],
  [
    "a claim that waits for the class before",
    "fail storage class",
    claim("200Gi", { storageClassName: "sdd" }),
  ],
  ["a volume that would shrink", "fail volume size", claim("1Ti")],
  ["one that cannot grow", "fail volume size", claim("100Gi")],
  ["one that can", "", { ...claim("100Gi"), classes: [{ ...ssd, allowVolumeExpansion: true }] }],
  ["a quota that just holds us", "", quotaBeside("kafka1")],
  ["the same beside a chaincode that leaves", "fail quota", quotaBeside("old-chaincode")],
  ["a gateway that passes TLS through", "", listening("Passthrough", "All"), routed],
  ["one that ends it", "fail gateway", listening("Terminate", "All"), routed],
  ["one for its own namespace", "fail gateway", listening("Passthrough", "Same"), routed],
])("%s: %s", (...[, expected, facts, asked]) => {
  const open = judgeCluster({ ...spec, ...asked }, { ...good, ...facts }).filter(
    ({ verdict }) => verdict !== "pass",
  );
  expect(open.map(({ verdict, check }) => `${verdict} ${check}`).join(", ")).toBe(expected);
});
