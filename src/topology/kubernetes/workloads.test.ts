import { spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import { changedPaths } from "./as-applied.js";
import { podOf, podsOf, volumeMiB } from "./pods.js";
import { cpuQuantity, readQuantity, sizeQuantity } from "./quantity.js";
import { clusterPlan, images } from "./testing.js";
import { policySpec } from "./traffic.js";
import { budgetSpec, podSpec } from "./workloads.js";

const withCouchdb = { "fabric.organizations.Org5.stateDatabase": "couchdb" };
const plan = clusterPlan(withCouchdb);
const specOf = (pod: string, of = plan) => podSpec(of, podOf(of, pod), images);

test("CouchDB runs as a sidecar of its peer and mounts none of the peer's keys", () => {
  const { initContainers = [], containers } = specOf("bar-org5-example-com");
  expect([...initContainers, ...containers].map(({ name }) => name)).toEqual([
    "prepare-couchdb",
    "prepare-peer",
    "couchdb",
    "peer",
  ]);
  expect(initContainers[2]).toMatchObject({ restartPolicy: "Always" });
  expect(JSON.stringify(initContainers)).not.toContain("etc_hyperledger");
  expect(containers[0]?.args?.[2]).toContain("=$$(cat ");
});

test.each([
  { filled: "", holds: false, status: 0 },
  { filled: "yes", holds: true, status: 0 },
  { filled: "yes", holds: false, status: 3 },
])(
  "with filled='$filled' and data present=$holds, the init container exits with $status",
  ({ filled, holds, status }) => {
    const folder = mkdtempSync(join(tmpdir(), "volume-"));
    if (holds) writeFileSync(join(folder, ".lock"), "");
    const [preparer] = specOf("orderer0-example-com").initContainers ?? [];
    const script = String(Object(preparer).command[2]).replaceAll(
      "/var/hyperledger/production/orderer",
      folder,
    );
    expect(spawnSync("sh", ["-c", script], { env: { ...process.env, FILLED_0: filled } }).status).toBe(
      status,
    );
  },
);

test("adding a peer or changing disk size or storage class changes no pod or policy", () => {
  const grown = clusterPlan({
    ...withCouchdb,
    "fabric.organizations.Org5.peers.alpha": "cluster",
    "cluster.disks": { peer: "1TiB" },
    "cluster.storageClass": "fast",
  });
  for (const pod of podsOf(plan)) {
    expect(specOf(pod.name, grown)).toEqual(specOf(pod.name));
    expect(policySpec(podOf(grown, pod.name))).toEqual(policySpec(pod));
  }
  expect(volumeMiB(grown, podOf(grown, "bar-org5-example-com").main)).toBe(1_048_576);
});

test.each([
  ["zookeeper", ["2181 zookeeper,kafka", "2888 zookeeper", "3888 zookeeper"]],
  ["kafka", ["9092 kafka,orderer"]],
  ["orderer", ["7050 anybody"]],
  ["peer", ["7051 anybody"]],
  ["chaincode", [expect.stringMatching(/^\d+ bar-org5-example-com$/)]],
])("a %s pod allows only its callers", (role, expected) => {
  const { ingress, policyTypes } = policySpec(
    podOf(plan, plan.services.find((one) => one.role === role)?.server ?? ""),
  );
  const rules: readonly { ports: { port: number }[]; from?: { podSelector: { matchLabels: object } }[] }[] =
    ingress;
  expect(
    rules.map(
      ({ ports, from }) =>
        `${ports[0]?.port} ${from?.map((one) => Object.values(one.podSelector.matchLabels)) ?? "anybody"}`,
    ),
  ).toEqual(expected);
  expect(policyTypes.includes("Egress")).toBe(role === "chaincode");
});

test("a chaincode runs on the node of its peer", () => {
  const beside = {
    topologyKey: "kubernetes.io/hostname",
    labelSelector: { matchLabels: { "consortium.pod": "peer0-org1-example-com" } },
  };
  expect(specOf(plan.services.at(-1)?.server ?? "").affinity).toEqual({
    podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [beside] },
  });
});

test("a disruption budget allows one member to be evicted", () => {
  expect(plan.quorums.map((quorum) => budgetSpec(quorum).minAvailable)).toEqual([2, 3, 2, 0, 1]);
});

test("members require separate nodes unless spread is preferred", () => {
  const required = "podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
  expect(specOf("kafka1").affinity).toHaveProperty(required);
  expect(specOf("kafka1", clusterPlan({ "cluster.spread": "preferred" })).affinity).not.toHaveProperty(
    required,
  );
});

test.each([
  ["250m", 0.25],
  ["2", 2],
  ["1k", 1000],
  ["1Ki", 1024],
  ["1.5Gi", 1_610_612_736],
  ["5M", 5e6],
  ["1e3", 1000],
])("the quantity %s is parsed as %d", (text, figure) => {
  expect(readQuantity(text)).toBe(figure);
});

test("quantities round-trip", () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 9000 }), fc.constantFrom(1, 1024, 1024 ** 2), (count, unit) => {
      expect(readQuantity(sizeQuantity(count * unit))).toBe(count * unit * 1024 ** 2);
      expect(readQuantity(cpuQuantity(count / 1000))).toBe(count / 1000);
    }),
  );
});

test.each([
  [{ a: 1 }, { a: 1, byDefault: 2 }, []],
  [{ a: [{ b: 1 }], none: [] }, { a: [{ b: 1, byDefault: 2 }] }, []],
  [{ a: { b: 1 } }, { a: { b: 2 } }, ["a.b"]],
  [{ a: { b: 1 } }, {}, ["a"]],
  [{ a: [1] }, { a: [1, 2] }, ["a.1"]],
  [{ a: [1, 2] }, { a: [1] }, ["a.1"]],
])("the applied object %j and the live object %j differ at paths %j", (applied, live, paths) => {
  expect(changedPaths(applied, live)).toEqual(paths);
});
