import { expect, test } from "vitest";
import { fabricPlanOf, referenceStack } from "../../../test/support/topology/stack.js";
import { parseHostKey, pendingHostKey } from "../../runtime/ssh/host-key.js";
import { summaryRows } from "../changes/summary/text.js";
import { faultTolerance } from "../health/quorum/may-restart.js";
import { quorumRulesOf } from "../networks.js";
import { ingressOf, machineNeeds, serversWithoutMachine, withMachines } from "./machines.js";

const plan = fabricPlanOf(referenceStack(), "prod");

test("the placeholder for a host key passes the schema", () => {
  expect(parseHostKey(pendingHostKey).blob).toHaveLength(51);
});

test.each([
  { servers: { a: {}, b: { hostKey: "k" }, c: { address: "10.0.0.1" } }, names: ["a", "c"] },
  { servers: { a: null, b: "10.0.0.1", c: [] }, names: [] },
  { servers: undefined, names: [] },
])("of the servers $servers, $names need a machine", ({ servers, names }) => {
  expect(serversWithoutMachine({ servers })).toEqual(names);
});

test.each([
  { written: {}, known: undefined, server: { address: "240.0.0.1", hostKey: pendingHostKey } },
  { written: { address: "10.0.0.9" }, known: {}, server: { address: "10.0.0.9", hostKey: pendingHostKey } },
  {
    written: { zone: "a", ssh: { user: "admin" } },
    known: { address: "10.0.0.1", sshHost: "203.0.113.1", hostKey: "k" },
    server: { zone: "a", address: "10.0.0.1", hostKey: "k", ssh: { host: "203.0.113.1", user: "admin" } },
  },
])("the server $written with the machine $known becomes $server", ({ written, known, server }) => {
  expect(withMachines({ servers: { s1: written } }, known ? { s1: known } : {})).toEqual({
    servers: { s1: server },
  });
});

test("ingress rules name other machines, and give the addresses of the remaining servers", () => {
  const [ssh, ...services] = ingressOf(plan, ["k1", "k2", "o1"])("k1");
  expect(ssh).toMatchObject({ port: 22, service: "ssh", from: ["operator", "k2", "o1"] });
  expect(services).toEqual([
    {
      port: 9092,
      service: "kafka1 client",
      from: ["k2", "o1"],
      fromAddresses: ["10.0.0.16", "10.0.0.17", "10.0.0.19", "10.0.0.20"],
    },
  ]);
});

test("a machine needs memory for the system too, even without services", () => {
  const reserved = machineNeeds(plan, "spare").memoryMiB;
  expect(reserved).toBeGreaterThan(0);
  expect(machineNeeds(plan, "k1").memoryMiB - reserved).toBe(
    plan.servers.find(({ name }) => name === "k1")?.needs.memoryMiB,
  );
});

test("the fault tolerance of each quorum", () => {
  const tolerances = plan.quorums.map((one) => [one.name, faultTolerance(one, quorumRulesOf(one.kind))]);
  expect(Object.fromEntries(tolerances)).toEqual({
    zookeeper: 1,
    kafka: 1,
    orderers: 2,
    "peers-Org1": 0,
    "peers-Org5": 1,
  });
});

const nothing = {
  settings: [],
  created: new Set<string>(),
  restarted: new Map(),
  removed: [],
  deletedKeys: [],
  transactions: [],
};

test("the summary names the data on a machine that leaves the program", () => {
  expect(summaryRows(plan, { ...nothing, deletedMachines: ["p3"] })).toMatchObject({
    machine: ["delete p3"],
    data: ["DELETES the machines of p3, with their volumes"],
  });
});

test("the summary labels the placeholders of a new machine", () => {
  const servers = plan.servers.map((one) =>
    one.name === "p3" ? { ...one, address: "240.0.0.13", ssh: { ...one.ssh, hostKey: pendingHostKey } } : one,
  );
  const settings = [`a: 240.0.0.13:7051, 240.0.0.130, ${pendingHostKey}`];
  expect(summaryRows({ ...plan, servers }, { ...nothing, settings })).toMatchObject({
    setting: ["a: [address of p3]:7051, 240.0.0.130, [unknown]"],
    unknown: ["the addresses and host keys of p3. The diff has placeholders for them, such as 240.0.0.13"],
  });
});
