import { spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { clusterPlan, images } from "../../../../test/support/topology/cluster.js";
import { usesOperationsTls } from "../../../runtime/kubernetes/operations-port.js";
import { helperMetadata } from "../../../runtime/kubernetes/pods.js";
import { addressesOf } from "../placement/addresses.js";
import { podName } from "../placement/kubernetes.js";
import { changedPaths } from "./as-applied.js";
import { podOf, podsOf, volumeMiB } from "./pods.js";
import { cpuQuantity, readQuantity, sizeQuantity } from "./quantity.js";
import { exposureOf, policySpec, serviceSpec } from "./traffic.js";
import { budgetSpec, deploymentSpec, podSpec } from "./workloads.js";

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
  expect(containers[0]?.args?.at(-1)).toContain("=$$(cat ");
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
    expect(policySpec(grown.cluster, podOf(grown, pod.name))).toEqual(policySpec(plan.cluster, pod));
  }
  expect(volumeMiB(grown, podOf(grown, "bar-org5-example-com").main)).toBe(1_048_576);
});

test.each([
  ["zookeeper", ["2181 zookeeper,kafka,exporter", "2888 zookeeper", "3888 zookeeper"]],
  ["kafka", ["9092 kafka,orderer,exporter"]],
  ["orderer", ["7050 anybody", "8443 exporter"]],
  ["peer", ["7051 anybody", "9443 exporter"]],
  ["chaincode", [expect.stringMatching(/^\d+ bar-org5-example-com,exporter$/)]],
  ["exporter", ["9190 anybody", "9191 kafka,orderer,peer,zookeeper"]],
])("a %s pod allows only its callers", (role, expected) => {
  const { ingress, policyTypes } = policySpec(
    plan.cluster,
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

test.each([
  ["orderer0-example-com", "ORDERER_OPERATIONS_TLS", "_CLIENTROOTCAS", 8443, "/version"],
  ["bar-org5-example-com", "CORE_OPERATIONS_TLS", "_CLIENTROOTCAS_FILES", 9443, "/healthz"],
])(
  "the operations port of %s uses TLS, and trusts only the operations client",
  (pod, prefix, trust, port, path) => {
    const spec = specOf(pod);
    expect(podOf(plan, pod).main.env).toMatchObject({
      [`${prefix}_ENABLED`]: "true",
      [prefix + trust]: expect.stringMatching(/^\[?\/etc\/consortium\/operations-client\.crt\]?$/),
    });
    expect(spec.containers[0]?.readinessProbe).toMatchObject({ httpGet: { path, scheme: "HTTPS" } });
    expect([port, 7050, 7051].map((one) => usesOperationsTls({ spec }, one))).toEqual([true, false, false]);
    const earlier = { containers: spec.containers.map((one) => ({ ...one, volumeMounts: [] })) };
    expect(usesOperationsTls({ spec: earlier }, port)).toBe(false);
  },
);

test("a role's settings extend those of all pods, and a helper pod keeps only the user's", () => {
  const own = clusterPlan({
    ...withCouchdb,
    "cluster.labels": { team: "ledger", tier: "any" },
    "cluster.priorityClass": "normal",
    "cluster.pullSecrets": ["login"],
    "cluster.roles": {
      peer: { labels: { tier: "front" }, priorityClass: "high" },
      couchdb: { podAnnotations: { a: "b" } },
    },
  });
  const { metadata, spec } = deploymentSpec(own, podOf(own, "bar-org5-example-com"), images, "hash").template;
  expect(helperMetadata("helper", metadata)).toEqual({
    name: "helper",
    labels: { team: "ledger", tier: "front", "consortium.pod": "helper" },
    annotations: { a: "b" },
  });
  expect(spec).toMatchObject({ priorityClassName: "high", imagePullSecrets: [{ name: "login" }] });
  expect(specOf("kafka1", own).priorityClassName).toBe("normal");
});

const istio = [{ to: "istio-system", ports: [15012] }];
test.each([
  ["peer", { "cluster.egress": istio }, undefined],
  ["peer", { "cluster.restrictEgress": true }, ["DNS", "consortium.stack"]],
  [
    "peer",
    { "cluster.restrictEgress": true, "cluster.egress": istio },
    ["DNS", "consortium.stack", "istio-system"],
  ],
  ["chaincode", { "cluster.restrictEgress": true, "cluster.roles.peer.egress": istio }, undefined],
  ["chaincode", { "cluster.roles.chaincode.egress": istio }, ["DNS", "istio-system"]],
])("a %s pod with %j has the egress rules %j", (role, changes, expected) => {
  const own = clusterPlan(changes);
  const { egress } = policySpec(
    own.cluster,
    podOf(own, own.services.find((one) => one.role === role)?.server ?? ""),
  );
  expect(egress?.map((rule) => JSON.stringify(rule))).toEqual(
    expected?.map((text) => expect.stringContaining(text === "DNS" ? '"port":53,' : text)),
  );
});

test("each Service's selector has the labels of the egress rule, without which EKS blocks its address", () => {
  const own = clusterPlan({ "cluster.restrictEgress": true });
  const labels = { "consortium.stack": "prod" };
  expect(policySpec(own.cluster, podOf(own, "kafka1")).egress).toContainEqual({
    to: [{ podSelector: { matchLabels: labels } }],
  });
  for (const pod of podsOf(own)) {
    expect(serviceSpec(pod).selector).toEqual({ ...labels, "consortium.pod": pod.name });
    expect(pod.labels).toMatchObject(serviceSpec(pod).selector);
  }
});

test("a load balancer with its own port forwards to the node's port", () => {
  const services = { "bar.org5.example.com": { port: 8051 } };
  const own = clusterPlan({
    "cluster.outside": { type: "LoadBalancer", sourceRanges: ["10.0.0.0/8"], services },
  });
  expect(exposureOf(own.cluster, podOf(own, "bar-org5-example-com"))).toMatchObject({
    port: 8051,
    spec: { ports: [{ port: 8051, targetPort: "grpc" }] },
  });
});

test("only the listed roles are exposed, and a service's host name is only in its own certificate", () => {
  const own = clusterPlan({
    "cluster.outside": {
      type: "LoadBalancer",
      roles: ["peer"],
      sourceRanges: ["10.0.0.0/8"],
      annotations: { a: "all", b: "all" },
      services: { "bar.org5.example.com": { host: "bar.bank.example", annotations: { b: "own" } } },
    },
  });
  const exposed = podsOf(own).flatMap((pod) => exposureOf(own.cluster, pod) ?? []);
  const spec = { loadBalancerSourceRanges: ["10.0.0.0/8"], ports: [{ appProtocol: "tcp" }] };
  expect(exposed).toMatchObject([
    {
      name: "bar-org5-example-com-balancer",
      host: "bar.bank.example",
      annotations: { a: "all", b: "own" },
      spec,
    },
    { name: "foo27-org5-example-com-balancer", host: undefined, annotations: { b: "all" }, spec },
    { name: "peer0-org1-example-com-balancer" },
  ]);
  const named = podsOf(own).filter(({ name }) => addressesOf(own, name).includes("bar.bank.example"));
  expect(named.map(({ name }) => name)).toEqual(["bar-org5-example-com"]);
});

test.each([
  ["Peer0.org1.example.com", "peer0-org1-example-com"],
  [`peer0.${"x".repeat(42)}.com`, `peer0-${"x".repeat(42)}-com`],
  [
    "peer0.manufacturer-net.org2ambassador.ledgercloud.example.com",
    "peer0-manufacturer-net-org2ambassador-ledge-ced45811",
  ],
  ["2nd.example.com", "n2nd-example-com-438075b3"],
])("the pod of %s is named %s", (service, name) => {
  expect(podName(service)).toBe(name);
});

test("long names that differ only at their end get different valid pod names", async () => {
  await fc.assert(
    fc.property(fc.stringMatching(/^[a-z0-9][a-z0-9.-]{49,60}$/), (start) => {
      expect(podName(`${start}.aa`)).toMatch(/^[a-z][a-z0-9-]{0,50}[a-z0-9]$/);
      expect(podName(`${start}.aa`)).not.toBe(podName(`${start}.ab`));
    }),
  );
});

test("a chaincode runs on the node of its peer", () => {
  const beside = {
    topologyKey: "kubernetes.io/hostname",
    labelSelector: { matchLabels: { "consortium.pod": "peer0-org1-example-com" } },
  };
  expect(specOf(plan.services.findLast(({ role }) => role === "chaincode")?.server ?? "").affinity).toEqual({
    podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [beside] },
  });
});

test("with colocate: preferred, a chaincode requires no node and avoids other peers' chaincodes, and no other pod changes", () => {
  const loose = clusterPlan({ ...withCouchdb, "cluster.colocate": "preferred" });
  for (const { name, main } of podsOf(plan))
    if (main.role !== "chaincode") expect(specOf(name, loose)).toEqual(specOf(name));
  const { affinity } = specOf(
    plan.services.findLast(({ role }) => role === "chaincode")?.server ?? "",
    loose,
  );
  const preferred = (labelSelector: object) => ({
    preferredDuringSchedulingIgnoredDuringExecution: [
      {
        weight: expect.any(Number),
        podAffinityTerm: { topologyKey: "kubernetes.io/hostname", labelSelector },
      },
    ],
  });
  expect(affinity).toEqual({
    podAffinity: preferred({ matchLabels: { "consortium.pod": "peer0-org1-example-com" } }),
    podAntiAffinity: preferred({
      matchExpressions: [
        { key: "consortium.serves", operator: "Exists" },
        { key: "consortium.serves", operator: "NotIn", values: ["peer0-org1-example-com"] },
      ],
    }),
  });
});

test("the exporter has no anti-affinity, for which GKE Autopilot demands half a CPU", () => {
  expect(specOf("exporter")).not.toHaveProperty("affinity");
});

test("a disruption budget allows one member to be evicted", () => {
  expect(plan.quorums.map((quorum) => budgetSpec(quorum).minAvailable)).toEqual([2, 3, 2, 0, 1]);
});

test("only a quorum member waits for the exporter, once, and is never killed for it", () => {
  const waiting = podsOf(plan).filter(({ name }) => "startupProbe" in (specOf(name).containers[0] ?? {}));
  expect(new Set(waiting.map(({ main }) => main.role))).toEqual(
    new Set(["zookeeper", "kafka", "orderer", "peer"]),
  );
  const [container] = specOf("bar-org5-example-com").containers;
  expect(container?.startupProbe?.failureThreshold).toBe(2_147_483_647);
  expect(container?.startupProbe?.exec.command.slice(-3)).toEqual([
    "exporter.ledger.svc",
    "9191",
    "bar.org5.example.com",
  ]);
  expect(container?.readinessProbe).toMatchObject({ httpGet: { path: "/healthz" } });
});

test.each([
  [{}, true],
  [{ "cluster.seLinuxLevel": "cluster" }, false],
  [{ "cluster.user": 1_000_680_000 }, false],
  [{ "cluster.user": 1_000_680_000, "cluster.seLinuxLevel": "stack" }, true],
])("with %j, the stack assigns SELinux levels: %s", (changes, expected) => {
  const changed = clusterPlan(changes);
  const levels = ["kafka1", "kafka2"].map(
    (name) => specOf(name, changed).securityContext.seLinuxOptions?.level,
  );
  expect(levels).toEqual(Array(2).fill(expected ? expect.stringMatching(/^s0:c\d+,c\d+$/) : undefined));
  expect(new Set(levels).size).toBe(expected ? 2 : 1);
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

test("quantities round-trip", async () => {
  await fc.assert(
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
  expect(changedPaths(applied, live).map((path) => path.join("."))).toEqual(paths);
});
