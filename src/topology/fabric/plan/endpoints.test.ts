import { describe, expect, test } from "vitest";
import type { StoredResource } from "../../../../test/support/state/stored.js";
import { storedAction, storedRecord, storedStatus } from "../../../../test/support/state/stored.js";
import { stackWith } from "../../../../test/support/topology/rules/stack.js";
import { loadStack } from "../../../config/load.js";
import { deployedIdentities, networkHistory, plannedIdentities } from "../../changes/deployed.js";
import { identityChanges } from "../../changes/identities.js";
import { containerSpecV1 } from "../../plan/container-spec.js";
import { checkStack } from "../../rules/check.js";
import { endpointChanges, nextEndpointRecord, unappliedNames } from "../changes/history/endpoint-history.js";
import { endpointText, listedEndpoints } from "./endpoints.js";
import { hasFabric } from "./types.js";

type Changes = Readonly<Record<string, unknown>>;
type State = readonly StoredResource[];

function check(changes: Changes, state: State = []) {
  const raw = stackWith({ tier: "trial", "fabric.ordering.type": "etcdraft", ...changes });
  return checkStack(loadStack(raw, { stack: "test", directory: "/" }), networkHistory(storedStatus(state)));
}

function planned(changes: Changes, state: State = []) {
  const { valid, findings } = check(changes, state);
  if (!valid || !hasFabric(valid.plan)) throw new Error(JSON.stringify(findings));
  return {
    plan: valid.plan,
    fabric: valid.plan.networks.fabric,
    identities: plannedIdentities(valid.settings, valid.plan),
  };
}

/** Returns the state after these updates, as far as it concerns endpoints. */
function deploy(...updates: readonly Changes[]): State {
  let state: State = [];
  let genesis: object | undefined;
  const ever = new Set<string>();
  for (const changes of updates) {
    const { plan, fabric, identities } = planned(changes, state);
    const { endpoints, consensus } = fabric.ordering;
    const listed = listedEndpoints(fabric, Object.keys(endpoints));
    const ordering = {
      organizations: [{ endpoints: listed }],
      consensus: { type: consensus.type, consenters: Object.values(endpoints) },
    };
    const desired = { channel: "mychannel", ordering };
    genesis ??= desired;
    for (const endpoint of listed) ever.add(endpoint);
    const orderers = plan.services
      .filter(({ role }) => role === "orderer")
      .map(({ name, ports: [grpc] }) => ({ name, host: grpc?.address, port: grpc?.port }));
    const revisions = Object.fromEntries(
      [...ever].map((one) => [`Orderer/OrdererMSP/Endpoints/${one}`, "1:"]),
    );
    state = [
      storedAction("index:Revision", { identities, imageIds: {} }),
      storedAction("fabric:GenesisBlock", { genesis }),
      storedAction("fabric:ManagedSettings", { desired }, { revisions }),
      storedRecord("fabric-orderer-endpoints", nextEndpointRecord(plan, storedStatus(state))),
      storedAction("fabric:ChannelConfig", { channel: "mychannel", desired, orderers }),
      ...plan.servers.map(({ name }) => ({ urn: name, name, type: "consortium:server:Server", outputs: {} })),
    ];
  }
  return state;
}

/** Returns the first labels of the existing containers that the last of these updates replaces. */
function replaced(...updates: readonly Changes[]): string {
  const [before, after] = [updates.slice(0, -1), updates].map(
    (all) => planned(all.at(-1) ?? {}, deploy(...all.slice(0, -1))).plan.services,
  );
  return (after ?? [])
    .filter((one) =>
      before?.some((old) => old.name === one.name && containerSpecV1(old) !== containerSpecV1(one)),
    )
    .map(({ name }) => name.split(".")[0])
    .join(" ");
}

/** Returns the resources that `destroy --exclude-protected` keeps. */
const retained = (state: State) => state.filter(({ urn }) => /Stash|genesis/.test(urn));

const addresses = { "fabric.ordering.endpoints": "addresses" };
const names = { "fabric.ordering.endpoints": "names" };
const kafka = { "fabric.ordering.type": "kafka" };
const bft = {
  "fabric.version": "3.1",
  "fabric.ordering.type": "BFT",
  "fabric.ordering.orderers.orderer3": "k1",
};
const moved = (server: string, address = "10.9.9.9") => ({ [`servers.${server}.address`]: address });
const peerOf = (changes: Changes, state: State = []) =>
  planned(changes, state).plan.services.find(({ name }) => name === "peer0.org1.example.com");

describe("names in channels", () => {
  test.each([
    {
      network: "a switched network that was torn down",
      state: retained(deploy(addresses, names)),
      changes: {},
      first: "orderer0.example.com:7050",
    },
    { network: "a new network", state: [], changes: {}, first: "orderer0.example.com:7050" },
    { network: "a network with names", state: deploy({}), changes: {}, first: "orderer0.example.com:7050" },
    {
      network: "a network with addresses",
      state: deploy(addresses),
      changes: {},
      first: "198.51.100.18:7050",
    },
    {
      network: "a network migrated from Kafka",
      state: deploy(kafka),
      changes: {},
      first: "198.51.100.18:7050",
    },
    {
      network: "a switched network",
      state: deploy(addresses, names),
      changes: {},
      first: "orderer0.example.com:7050",
    },
    {
      network: "a server with a DNS name",
      state: [],
      changes: moved("o1", "o1.example.net"),
      first: "o1.example.net:7050",
    },
  ])("by default, $network lists its first orderer as $first", ({ state, changes, first }) => {
    expect(Object.values(planned(changes, state).fabric.ordering.endpoints).map(endpointText)[0]).toBe(first);
  });

  test.each([
    { change: "an upgrade", updates: [addresses, {}], containers: "" },
    { change: "a new orderer", updates: [{}, { "fabric.ordering.orderers.orderer3": "k1" }], containers: "" },
    { change: "a new peer", updates: [{}, { "fabric.organizations.Org5.peers.baz": "k1" }], containers: "" },
    { change: "an orderer's new address", updates: [{}, moved("o2")], containers: "orderer1" },
    { change: "an anchor peer's new address", updates: [{}, moved("p3")], containers: "bar" },
    {
      change: "the switch",
      updates: [addresses, names],
      containers: "orderer0 orderer1 orderer2 bar foo27 peer0",
    },
  ])("$change replaces only: $containers", ({ updates, containers }) => {
    expect(replaced(...updates)).toBe(containers);
  });

  test.each([
    { change: "a new address with names", from: {}, to: moved("o1"), refused: [] },
    { change: "a new address with names on BFT", from: bft, to: { ...bft, ...moved("o1") }, refused: [] },
    { change: "the switch", from: addresses, to: names, refused: [] },
    { change: "a peer's new address without names", from: addresses, to: moved("p1"), refused: [] },
    { change: "a peer's new address on Kafka", from: kafka, to: { ...kafka, ...moved("p1") }, refused: [] },
    {
      change: "a new listen address",
      from: addresses,
      to: { "servers.o1.listenAddress": "0.0.0.0" },
      refused: [],
    },
    {
      change: "a new address without names",
      from: addresses,
      to: moved("o1"),
      refused: ["servers.o1.address"],
    },
    {
      change: "a new address in the switch",
      from: addresses,
      to: { ...names, ...moved("o1") },
      refused: ["servers.o1.address"],
    },
    {
      change: "a DNS name for an IP address",
      from: {},
      to: moved("o1", "o1.example.net"),
      refused: ["servers.o1.address"],
    },
    {
      change: "an IP address for a DNS name",
      from: moved("o1", "o1.example.net"),
      to: {},
      refused: ["servers.o1.address"],
    },
    { change: "switching back", from: {}, to: addresses, refused: ["fabric.ordering.endpoints"] },
    {
      change: "a Kafka orderer's new address",
      from: kafka,
      to: { ...kafka, ...moved("o1") },
      refused: ["servers.o1.address"],
    },
    {
      change: "a new address of the only anchor peer, without names",
      from: { ...addresses, "fabric.organizations.Org1.anchors": [] },
      to: { ...moved("p3"), "fabric.organizations.Org1.anchors": [] },
      refused: ["servers.p3.address"],
    },
    {
      change: "the remedy: a new address without the server's orderer",
      from: addresses,
      to: { ...moved("o1"), "fabric.ordering.orderers.orderer0": undefined },
      refused: [],
    },
  ])("$change is refused at $refused", ({ from, to, refused }) => {
    const state = deploy(from);
    const { plan, identities } = planned(to, state);
    const findings = [
      ...identityChanges(deployedIdentities(storedStatus(state)), identities),
      ...endpointChanges(plan, storedStatus(state)),
    ];
    expect(findings.filter(({ severity }) => severity === "error").map(({ path }) => path)).toEqual(refused);
  });

  test.each([
    { replaced: ["orderer"], refused: [] },
    { replaced: ["orderer", "peer"], refused: ["fabric.ordering.endpoints"] },
  ])(
    "reverting a switch that failed after $replaced is refused at $refused",
    ({ replaced: roles, refused }) => {
      const containers = planned(names).plan.services.map(({ container: name, role, binds = [] }) => ({
        urn: `urn:pulumi:test::consortium::consortium:fabric:Orderers$docker:index/container:Container::${name}`,
        name,
        type: "docker:index/container:Container",
        outputs: { volumes: roles.includes(role) ? binds.map(({ path }) => ({ containerPath: path })) : [] },
      }));
      const state = [...deploy(addresses), ...containers];
      expect(
        endpointChanges(planned(addresses, state).plan, storedStatus(state)).map(({ path }) => path),
      ).toEqual(refused);
    },
  );

  test.each([
    { deployed: "names", from: names, to: names, obstacles: 0 },
    { deployed: "addresses", from: addresses, to: addresses, obstacles: 0 },
    { deployed: "addresses", from: addresses, to: names, obstacles: 1 },
    { deployed: "Kafka", from: kafka, to: addresses, obstacles: 0 },
    { deployed: "Kafka", from: kafka, to: names, obstacles: 1 },
  ])("a migration from $deployed to $to has $obstacles obstacles", ({ from, to, obstacles }) => {
    expect(unappliedNames(planned(to).plan, storedStatus(deploy(from)))).toHaveLength(obstacles);
  });

  test.each([
    { updates: [{}], restart: false },
    { updates: [addresses], restart: false },
    { updates: [addresses, names], restart: true },
  ])("the step that reconnects the orderers exists only after a switch: $updates", ({ updates, restart }) => {
    const state = deploy(...updates);
    expect(nextEndpointRecord(planned({}, state).plan, storedStatus(state)).switched ?? false).toBe(restart);
  });
});

describe("address overrides", () => {
  const overridesOf = (...updates: Changes[]) =>
    [
      ...(peerOf(updates.at(-1) ?? {}, deploy(...updates))?.command.join() ?? "").matchAll(
        /"from":"(.*?)","to":"(.*?)"/g,
      ),
    ].map(([, from, to]) => `${from} ${to}`);
  const only = (orderers: object) => ({ "fabric.ordering.orderers": orderers });

  test("peers need none while an orderer of block 0 remains", () => {
    expect(overridesOf(only({ a: "o1", b: "o2" }), only({ b: "o2", c: "o3" }))).toEqual([]);
    expect(overridesOf(addresses, names)).toEqual([]);
  });

  test("once all orderers of block 0 are gone, every former endpoint leads to a current orderer", () => {
    expect(overridesOf(only({ a: "o1" }), only({ b: "o2" }), only({ c: "o3" }))).toEqual([
      "a.example.com:7050 c.example.com:7050",
      "b.example.com:7050 c.example.com:7050",
    ]);
  });

  test("after a migration from Kafka, the names in block 0 lead to the orderers' addresses", () => {
    expect(overridesOf(kafka, {})[0]).toBe("orderer0.example.com:7050 198.51.100.18:7050");
  });

  test("a former external endpoint leads to an orderer, even if block 0 does not list it", () => {
    const added = { "servers.o1.externalAddress": "203.0.113.1" };
    expect(overridesOf({}, added, {})).toEqual(["203.0.113.1:7050 orderer0.example.com:7050"]);
  });

  test("peers reach an orderer with an external endpoint at its internal one", () => {
    expect(overridesOf({ "servers.o1.externalAddress": "203.0.113.1" })).toEqual([
      "203.0.113.1:7050 orderer0.example.com:7050",
    ]);
  });
});

describe("external endpoints", () => {
  const peer = (settings: object) => ({
    "fabric.organizations.Org1.peers.peer0": { server: "p1", ...settings },
  });

  test.each([
    { changes: {}, endpoint: "198.51.100.21:7051" },
    { changes: { "servers.p1.externalAddress": "p1.example.net" }, endpoint: "p1.example.net:7051" },
    { changes: peer({ externalEndpoint: "lb.example.net:443" }), endpoint: "lb.example.net:443" },
  ])("a peer announces $endpoint, which is also its anchor endpoint", ({ changes, endpoint }) => {
    expect(peerOf(changes)?.env.CORE_PEER_GOSSIP_EXTERNALENDPOINT).toBe(endpoint);
    expect(planned(changes).fabric.organizations[0]?.anchors.map(endpointText)).toEqual([endpoint]);
  });

  test("a node's certificate gets its external host and its sans", () => {
    const { fabric } = planned(peer({ externalEndpoint: "lb.example.net:443", sans: ["10.1.1.1"] }));
    expect(fabric.sans).toEqual({ "peer0.org1.example.com": ["lb.example.net", "10.1.1.1"] });
  });

  test.each([
    { changes: peer({ externalEndpoint: "lb.example.net" }), path: /externalEndpoint$/ },
    { changes: peer({ externalEndpoint: "lb.example.net:65536" }), path: /externalEndpoint$/ },
    { changes: peer({ sans: ["a b"] }), path: /sans\[0]$/ },
    {
      changes: { "servers.p1.externalAddress": "203.0.113.1", "servers.p2.externalAddress": "203.0.113.1" },
      path: /^fabric$/,
    },
  ])("$changes is one error", ({ changes, path }) => {
    const errors = check(changes).findings.filter(({ severity }) => severity === "error");
    expect(errors.map((one) => one.path)).toEqual([expect.stringMatching(path)]);
  });
});
