import { describe, expect, test } from "vitest";
import type { StoredResource } from "../../../test/support/state/stored.js";
import {
  storedAction,
  storedCommand,
  storedResource,
  storedStatus,
} from "../../../test/support/state/stored.js";
import { bigServer, stackWith } from "../../../test/support/topology/rules/stack.js";
import { fabricPlanOf } from "../../../test/support/topology/stack.js";
import { fixturePackage, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import { loadStack } from "../../config/load.js";
import { emptyStatus, type Status } from "../../state/status.js";
import { fabricRefusals, plannedFacts } from "../fabric/changes/history/refusals.js";
import { deployedFabric } from "../fabric/state/status.js";
import { checkStack } from "../rules/check.js";
import { checkChanges, deployedIdentities, plannedIdentities, servingBuilds } from "./deployed.js";
import { identityChanges } from "./identities.js";

const packages = { wefe: await fixturePackage() };

/** Returns a stack's settings and plan after a text replacement in its JSON. */
function edited(stack: object, from: string, to: string) {
  expect(JSON.stringify(stack)).toContain(from);
  const raw = JSON.parse(JSON.stringify(stack).replaceAll(from, to));
  const { valid, findings } = checkStack(loadStack(raw, { stack: "test", directory: "/" }), packages);
  if (!valid) throw new Error(JSON.stringify(findings));
  return valid;
}

function identitiesOf(stack: object, from = "", to = "") {
  const { settings, plan } = edited(stack, from, to);
  return plannedIdentities(settings, plan);
}

const server = (name: string) => storedResource("consortium:server:Server", name);
const stateOf = (stack: { readonly servers?: unknown }) => [
  storedAction("index:Revision", { identities: identitiesOf(stack), imageIds: {} }),
  ...Object.keys(stack.servers ?? {}).map(server),
];
const refused = (
  stack: object,
  from: string,
  to: string,
  state: readonly StoredResource[] = stateOf(stack),
) =>
  identityChanges(deployedIdentities(storedStatus(state)), identitiesOf(stack, from, to))
    .map(({ path }) => path)
    .join(", ");

const fabric = (changes: Record<string, unknown> = {}) =>
  stackWith({
    tier: "trial",
    "servers.spare": bigServer("198.51.100.90"),
    "servers.o1": bigServer("198.51.100.91"),
    "servers.o4": bigServer("198.51.100.94"),
    "fabric.ordering.orderers.orderer3": "o4",
    "fabric.ordering.organization": { name: "Ord", mspId: "OrdMSP", domain: "ord.example.com" },
    ...changes,
  });
const raft = fabric({ "fabric.ordering.type": "etcdraft", "fabric.ordering.endpoints": "addresses" });
const onServers = {
  kafka: fabric(),
  raft,
  bft: fabric({
    "fabric.ordering.type": "BFT",
    "fabric.ordering.endpoints": "addresses",
    "fabric.version": "3.1",
    "fabric.ordering.orderers.orderer4": "k1",
  }),
};
const cluster = { ...raft, servers: undefined, cluster: { context: "test", namespace: "ledger" } };

describe.each(Object.entries({ ...onServers, cluster }))("%s", (_name, stack) => {
  test.each([
    ['"Ord"', '"Ords"', "fabric.ordering.organization"],
    ["OrdMSP", "OtherMSP", "fabric.ordering.organization.mspId"],
    ["ord.example", "other.example", "fabric.ordering.organization.domain"],
    ["Org5", "Org6", "fabric.organizations.Org6"],
    ["org5.example", "org6.example", "fabric.organizations.Org5.domain"],
    ["foo27", "foo28", "fabric.organizations.Org5.peers.foo28"],
    ["orderer0", "orderer9", "fabric.ordering.orderers.orderer9"],
    [':"o1"', ':{"server":"o1","port":8050}', "fabric.ordering.orderers.orderer0.port"],
    [':"p1"', ':{"server":"p1","port":8051}', "fabric.organizations.Org1.peers.peer0.port"],
    ['"foo27":"p2",', "", ""],
    ['"foo27":"p2"', '"foo27":"p2","new":"spare"', ""],
  ])("changing %s to %s causes errors at %j", (from, to, path) =>
    expect(refused(stack, from, to)).toBe(path),
  );
});

test("a new peer that would take a deployed peer's port is refused, and the remedy keeps all its ports", () => {
  const from = '"foo27":"p2"';
  const [error] = identityChanges(identitiesOf(raft), identitiesOf(raft, from, `${from},"a":"p2"`));
  expect(error?.remedy).toMatch(/^set port to 7051, and give each new node on its server an explicit port/);
  const explicit = '"foo27":{"server":"p2","port":7051},"a":{"server":"p2","port":8051}';
  const portsOf = (to: string) =>
    edited(raft, from, to).plan.services.find(({ name }) => name.startsWith("foo27"))?.ports;
  expect(refused(raft, from, explicit)).toBe("");
  expect(portsOf(explicit)).toEqual(portsOf(from));
});

describe.each(Object.entries(onServers))("%s on servers", (_name, stack) => {
  test.each([
    ["100.91", "100.99", "servers.o1.address"],
    ["100.21", "100.99", ""],
    ['"o1"', '"o9"', "servers.o9"],
    ['"foo27":"p2"', '"foo27":"spare"', "fabric.organizations.Org5.peers.foo27.server"],
    ['"foo27":"p2"', '"new":"spare"', ""],
  ])("changing %s to %s causes errors at %j", (from, to, path) =>
    expect(refused(stack, from, to)).toBe(path),
  );
});

const agencies = { a: { nodes: { n0: "o1", n1: "o2" } }, bank: { nodes: { n2: "o3", n3: "o4" } } };
const fisco = { ...raft, fabric: undefined, fisco: { version: "2.9.1", agencies } };
const wefe = wefeStack({}, { images: { archives: "images" } });

test.each([
  ['"ledger"', '"other"', "cluster.namespace", cluster],
  ["100.11", "100.99", "servers.zk1.address", fabric()],
  ["kafka4", "kafka9", "fabric.ordering.kafka.kafka9", fabric()],
  ['"bank"', '"banks"', "fisco.agencies.banks", fisco],
  ['"n3"', '"n4"', "fisco.agencies.bank.nodes.n4", fisco],
  ["100.91", "100.99", "servers.o1.address", fisco],
  ["alpha", "alfa", "wefe.members.alfa", wefe],
  [':"m1"', ':"m2"', "wefe.members.alpha.server", wefe],
])("changing %s to %s causes an error at %j", (from, to, path, stack) =>
  expect(refused(stack, from, to)).toBe(path),
);

test("after consortium recover server, a WeFe member may change its server, but an orderer keeps its address", () => {
  const state = stateOf(raft).filter(({ name }) => name !== "o1");
  expect(
    refused(
      wefe,
      ':"m1"',
      ':"m2"',
      stateOf(wefe).filter(({ name }) => name !== "m1"),
    ),
  ).toBe("");
  expect(refused(raft, "100.91", "100.99", state)).toBe("servers.o1.address");
});

describe("a chain node", () => {
  const five = JSON.parse(
    JSON.stringify(fisco).replace('"n3":"o4"', '"n3":"o4","n4":{"server":"o4","role":"observer"}'),
  );

  test.each([
    ["moves to another server", '"n0":"o1"', '"n0":"spare"', ""],
    ["changes its port while it moves", '"n0":"o1"', '"n0":{"server":"spare","p2pPort":31300}', ""],
    ["moves to another disk", '"n0":"o1"', '"n0":{"server":"o1","dataDirectory":"/mnt/disk2"}', ""],
    [
      "changes its port in place",
      '"n0":"o1"',
      '"n0":{"server":"o1","p2pPort":31300}',
      "fisco.agencies.a.nodes.n0.p2pPort",
    ],
    ["is replaced on another server", '"n0":"o1"', '"n9":"spare"', ""],
    [
      "would take the port of a removed node",
      '"n3":"o4"',
      '"n5":"spare"',
      "fisco.agencies.bank.nodes.n4.p2pPort",
    ],
    ["keeps its port explicitly", '"n3":"o4","n4":{', '"n5":"spare","n4":{"p2pPort":31300,', ""],
  ])("that %s (%s to %s) causes errors at %j", (_what, from, to, path) =>
    expect(refused(five, from, to)).toBe(path),
  );
});

describe("the union service keeps its chain node", () => {
  const nodes = { node1: "u1", node2: { server: "u1", p2pPort: 30_301 } };
  const agencies = { union: { nodes }, bank: { nodes: { node5: "m3" } } };
  const chain = {
    version: "2.9.1",
    agencies,
    console: { server: "u1", agency: "union" },
    acceptNoFaultTolerance: true,
  };
  const unionWith = (existing = {}) =>
    wefeStack({ union: { server: "u1", existing } }, { images: { archives: "images" }, fisco: chain });
  const stack = unionWith();

  test.each([
    ["it is removed", '"node1":"u1",', "", "fisco"],
    ["it becomes free", '"node1":"u1"', '"node1":{"server":"u1","role":"free"}', "fisco"],
    ["it leaves another node on the union's server", '"node1":"u1"', '"node1":"m2"', "fisco"],
    ["an earlier name is added on the union's server", '"node1":', '"node0":"u1","node1":', "fisco"],
    ["the console changes its agency", '"agency":"union"', '"agency":"bank"', "fisco"],
    ["it is renamed", '"node1"', '"node0"', "fisco.agencies.union.nodes.node0"],
    ["a later name is added", '"node1":', '"node3":"u1","node1":', ""],
    ["an earlier name is added on another server", '"node1":', '"node0":"m2","node1":', ""],
    ["it becomes an observer", '"node1":"u1"', '"node1":{"server":"u1","role":"observer"}', ""],
    ["it moves to another disk", '"node1":"u1"', '"node1":{"server":"u1","dataDirectory":"/mnt/b"}', ""],
    ["another node moves", '"server":"u1","p2pPort"', '"server":"m2","p2pPort"', ""],
  ])("if %s (%s to %s), the errors are at %j", (_what, from, to, path) =>
    expect(refused(stack, from, to)).toBe(path),
  );

  test("the error names both nodes", () => {
    const planned = identitiesOf(stack, '"node1":"u1",', "");
    expect(identityChanges(deployedIdentities(storedStatus(stateOf(stack))), planned)).toMatchObject([
      { found: "node2", allowed: "node1", remedy: expect.stringMatching(/^restore node1; /) },
    ]);
  });

  test.each([
    { existing: {}, path: "" },
    { existing: { mongodb: "10.0.9.9" }, path: "fisco" },
  ])(
    "after consortium recover server, with existing middleware $existing, errors are at $path",
    ({ existing, path }) => {
      const state = stateOf(unionWith(existing)).filter(({ name }) => name !== "u1");
      expect(refused(unionWith(existing), '"node1":"u1",', "", state)).toBe(path);
    },
  );
});

test("without a deployment record, identities are read from the gates and CAs in the state", () => {
  const members = [
    { name: "orderer0.ord.example.com", port: 7050, server: { name: "o1", address: "198.51.100.91" } },
  ];
  const type = "tls:index/selfSignedCert:SelfSignedCert";
  const urn = `consortium:fabric:Organization$consortium:pki:Authority$${type}::Ord-tlsca-cert`;
  const state = [
    server("o1"),
    storedAction("gate:Healthy", {
      quorum: { name: "orderers", kind: "raft", members: members.map((one) => ({ ...one, volumes: [] })) },
    }),
    { urn, type, name: "Ord-tlsca-cert", outputs: { subject: { organization: "ord.example.com" } } },
  ];
  expect(refused(raft, "", "", state)).toBe("");
  expect(refused(raft, '"Ord"', '"Ords"', state)).toBe("fabric.ordering.organization");
  expect(refused(raft, "100.91", "100.99", state)).toBe("servers.o1.address");
});

test.each([
  ['"mychannel":', '"mychanel":', ["fabric.channels.mychanel"]],
  ['"mycc":', '"mycx":', ["fabric.channels.mychannel.chaincodes.mycx"]],
  ['"mychannel":', '"second":{"organizations":["Org1"]},"mychannel":', []],
  ['"mycc":', '"second":{"image":"mycc","version":"1","policy":"OR(\'Org1MSP.peer\')"},"mycc":', []],
])("changing %s to %s in a deployed channel causes errors at %j", (from, to, paths) => {
  const record = (name: string, applied: object) => ({
    urn: `::${name}`,
    type: "pulumi:index:Stash",
    outputs: { input: { applied } },
  });
  const state = [
    record("mychannel-channel-status", {
      ...plannedFacts(fabricPlanOf(raft, "prod").networks.fabric, "mychannel"),
      kind: "application",
      members: {},
    }),
    record("mychannel/mycc-chaincode-status", { sequence: 0, content: "{}" }),
  ];
  const { plan } = edited(raft, from, to);
  const refusals = (status: Status) =>
    fabricRefusals(plan.networks.fabric ?? expect.unreachable(), deployedFabric(status));
  expect(refusals(storedStatus(state)).map(({ path }) => path)).toEqual(paths);
  expect(refusals(emptyStatus)).toEqual([]);
});

describe("with exactly four BFT orderers", () => {
  const four = fabric({ "fabric.ordering.type": "BFT", "fabric.version": "3.1" });
  const inPods = { ...four, servers: undefined, cluster: cluster.cluster };

  test.each([
    ['"orderer4":{"server":"o4","port":8050}', ""],
    ['"orderer4":"spare"', ""],
    ['"orderer4":"o4"', "fabric.ordering.orderers.orderer4"],
  ])("replacing one orderer with %s causes errors at %j", (to, path) =>
    expect(refused(four, '"orderer3":"o4"', to)).toBe(path),
  );

  test("one orderer pod may be replaced", () => expect(refused(inPods, "orderer3", "orderer4")).toBe(""));

  test.each([four, inPods])("renaming all of them is rejected", (stack) => {
    const renamed = JSON.parse(JSON.stringify(stack).replaceAll(/"orderer(\d)"/g, '"ordrer$1"'));
    expect(refused(renamed, "", "", stateOf(stack)).split(", ")).toHaveLength(4);
  });
});

test("without a deployment record, the P2P ports are read from the stored preflight spec", () => {
  const members = [{ name: "n0", port: 20200, server: { name: "o1", address: "198.51.100.91" } }];
  const state = [
    server("o1"),
    storedAction("gate:Healthy", {
      quorum: { name: "fisco", kind: "sealer", members: members.map((one) => ({ ...one, volumes: [] })) },
    }),
    storedAction("gate:Preflight", {
      servers: [
        { server: { name: "o1" }, services: [{ name: "n0", ports: [{ name: "p2p", port: 30300 }] }] },
      ],
    }),
  ];
  expect(refused(fisco, "", "", state)).toBe("");
  expect(refused(fisco, ':"o1"', ':{"server":"o1","p2pPort":31300}', state)).toBe(
    "fisco.agencies.a.nodes.n0.p2pPort",
  );
});

test("commands use the approved build, regardless of the archive", () => {
  const state = [
    storedAction("index:Revision", { identities: [], imageIds: { cc: "bad" } }),
    storedAction("fabric:ChaincodeApproval", {
      channel: "ch",
      chaincode: { name: "cc" },
      imageIds: { cc: "good" },
    }),
  ];
  expect(servingBuilds({ cc: "next" }, storedStatus(state))).toEqual({ cc: "good" });
  expect(servingBuilds({ cc: "next" }, emptyStatus)).toEqual({ cc: "next" });
});

test.each([
  storedCommand("teardown", { stack: "prod", servers: [] }),
  storedCommand("leave-namespace", { stack: "prod", cluster: {} }),
])("a renamed stack gets one error, with its deployed name", (resource) => {
  const { settings, plan } = edited(raft, "", "");
  const { findings } = checkChanges(settings, plan, storedStatus([resource]), new Date());
  expect(findings.map(({ remedy }) => remedy)).toEqual([
    expect.stringContaining("pulumi stack rename prod."),
  ]);
});
