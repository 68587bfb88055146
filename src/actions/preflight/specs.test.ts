import { expect, test } from "vitest";
import { facts, link } from "../../../test/support/actions/preflight.js";
import { settingsWith } from "../../../test/support/topology/rules/stack.js";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { planOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { checkMachine } from "./check-machine.js";
import { preflightSpec } from "./specs.js";

test("a server's spec lists only its own services and the servers that they connect to", () => {
  const plan = planNetwork(settingsOf(referenceStack()), { stack: "prod" });
  const server = plan.servers.find(({ name }) => name === "k1");
  if (!server) throw new Error("no server k1");
  const spec = preflightSpec(plan, server, "3f9a");
  expect({ stack: spec.stack, network: spec.network, rows: spec.rows }).toEqual({
    stack: "prod",
    network: "3f9a",
    rows: [`${plan.tier}/kafka`],
  });
  expect(spec.services).toEqual([
    {
      name: "kafka1",
      container: "prod-kafka1",
      ports: [{ name: "client", address: server.address, port: 9092 }],
      volumes: [{ name: "prod-kafka1-data", frozen: { "broker.id": "1" } }],
    },
  ]);
  expect(spec.dials.map(({ name }) => name).sort()).toEqual(["k2", "k3", "k4", "zk1", "zk2", "zk3"]);
  expect(spec.dials.filter(({ name }) => name.endsWith("2")).map(({ ports }) => ports)).toEqual([
    [{ port: 9092 }],
    [{ port: 2181 }],
  ]);
});

test.each([
  { tls: true, others: ["zk2", "zk3"] },
  { tls: false, others: [] },
])("with tls: $tls, $others verify the source of a ZooKeeper server, and none that of others", (row) => {
  const stack = referenceStack();
  Object.assign(stack.fabric?.ordering ?? {}, { tls: row.tls });
  const plan = planNetwork(settingsOf(stack), { stack: "prod" });
  const verifiers = plan.servers
    .filter(({ name }) => ["zk1", "k1"].includes(name))
    .flatMap((server) => preflightSpec(plan, server, "3f9a").verifiedBy ?? []);
  expect(verifiers.map((at) => plan.servers.find(({ address }) => address === at)?.name)).toEqual(row.others);
});

test("a service change alters the spec of its own server only", () => {
  const planned = (edit: (stack: ReturnType<typeof referenceStack>) => void) => {
    const stack = referenceStack();
    edit(stack);
    const plan = planNetwork(settingsOf(stack), { stack: "prod" });
    return Object.fromEntries(plan.servers.map((one) => [one.name, preflightSpec(plan, one, "3f9a")]));
  };
  const before = planned(() => {});
  const after = planned((stack) => {
    const org = stack.fabric?.organizations.Org1;
    if (org) org.peers = { peer0: { server: "p1", logLevel: "debug" } };
  });
  const changed = Object.keys(before).filter(
    (name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]),
  );
  expect(changed).toEqual(["p1"]);
});

test("bridge networks and the Arm version appear only in the spec of their own server", () => {
  const plan = planNetwork(settingsOf(referenceStack()), { stack: "prod" });
  const bridged: Plan = {
    ...plan,
    servers: plan.servers.map((server) =>
      server.name === "p2" ? { ...server, arch: "arm64", armLevel: "v8.2" } : server,
    ),
    bridges: [{ server: "p1", name: "prod-wefe", subnet: "172.30.0.0/16" }],
  };
  const requested = bridged.servers.map((server) => {
    const { bridges, armLevel } = preflightSpec(bridged, server, "3f9a");
    return { server: server.name, bridges, armLevel };
  });
  expect(requested.filter(({ bridges, armLevel }) => bridges ?? armLevel)).toEqual([
    { server: "p1", bridges: [{ name: "prod-wefe", subnet: "172.30.0.0/16" }], armLevel: undefined },
    { server: "p2", bridges: undefined, armLevel: "v8.2" },
  ]);
});

test("wefe-flow is checked on a WeFe member's server, but not on the WeFe union's server", async () => {
  const { plan } = await planOf(wefeStack());
  expect(plan.servers.map((server) => [server.name, preflightSpec(plan, server, "3f9a").wefeFlow])).toEqual([
    ["m1", true],
    ["u1", undefined],
  ]);
});

test.each([
  { real: { cpus: 2, memoryMiB: 6656 }, kafka: {}, failed: [] },
  { real: { cpus: 1 }, kafka: {}, failed: ["cpus"] },
  { real: { cpus: 1 }, kafka: { cpus: 1 }, failed: [] },
  { real: { cpus: 2 }, kafka: { cpuLimit: 2.5 }, failed: ["cpus"] },
  // Enough for the broker, but not for the system too.
  { real: { memoryMiB: 6144 }, kafka: {}, failed: ["memory"] },
  { real: { memoryMiB: 6144 }, kafka: { memory: "5GiB" }, failed: [] },
  {
    real: { disk: { totalMiB: 102_400, freeMiB: 99_000, path: "/" } },
    kafka: {},
    failed: ["disk size", "disk free"],
  },
  { real: { disk: { totalMiB: 102_400, freeMiB: 99_000, path: "/" } }, kafka: { disk: "90GiB" }, failed: [] },
])("without declared sizes, $real with the overrides $kafka fails $failed", ({ real, kafka, failed }) => {
  const omitted = {
    "servers.k1.cpus": undefined,
    "servers.k1.memory": undefined,
    "servers.k1.disk": undefined,
  };
  const plan = planNetwork(settingsWith({ tier: "production", overrides: { kafka }, ...omitted }), {
    stack: "prod",
  });
  const server = plan.servers.find(({ name }) => name === "k1") ?? expect.unreachable();
  const rows = checkMachine(preflightSpec(plan, server, undefined), { ...facts, ...real }, link);
  expect(rows.filter(({ verdict }) => verdict === "fail").map(({ check }) => check)).toEqual(failed);
  expect(JSON.stringify(rows)).not.toContain("correct servers.k1");
});
