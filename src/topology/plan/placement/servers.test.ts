import { expect, test } from "vitest";
import { stackWith } from "../../../../test/support/topology/rules/stack.js";
import { fixturePackage, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import { loadStack } from "../../../config/load.js";
import { checkStack } from "../../rules/check.js";
import { externalEndpoint } from "./addresses.js";

const packages = { wefe: await fixturePackage() };
const check = (raw: object) => checkStack(loadStack({ ...raw }, { stack: "test", directory: "/" }), packages);
const errorsOf = (raw: object) =>
  check(raw)
    .findings.filter(({ severity }) => severity === "error")
    .map(({ path, rule }) => `${path} ${rule}`);
function planOf(raw: object) {
  const { valid, findings } = check(raw);
  if (!valid) throw new Error(JSON.stringify(findings));
  return valid.plan;
}

const chain = (version: string, changes: Record<string, unknown>) =>
  stackWith({
    tier: "trial",
    fabric: undefined,
    fisco: {
      version,
      acceptNoFaultTolerance: true,
      agencies: { a: { nodes: { node0: "k1", node1: "k2" } } },
    },
    ...changes,
  });
const behindNat = { "servers.k1.address": "203.0.113.7", "servers.k1.listenAddress": "10.0.0.7" };

test.each(["2.9.1", "3.7.3"])(
  "a FISCO BCOS %s node binds the listen address and is dialled at the advertised one",
  (version) => {
    const plan = planOf(chain(version, { ...behindNat, "servers.k1.externalAddress": "chain.example.com" }));
    const [first, second] = ["node0", "node1"].map((node) =>
      JSON.stringify(plan.services.find(({ name }) => name === node)?.files),
    );
    expect(first?.match(/listen_ip=10\.0\.0\.7/g)).toHaveLength(2);
    expect(first).not.toContain("203.0.113.7");
    expect(second).toContain("203.0.113.7:30300");
    expect(plan.networks.fisco?.sdks[0]?.peers.map((peer) => externalEndpoint(plan, peer))).toEqual([
      "chain.example.com:20200",
      "198.51.100.15:20200",
    ]);
  },
);

test("a broker behind NAT binds the listen address, and only other servers resolve it to the advertised one", () => {
  const [own, other] = planOf(stackWith(behindNat)).services.filter(({ role }) => role === "kafka");
  expect(own?.properties?.listeners).toBe("SSL://10.0.0.7:9092");
  expect([own?.hosts.kafka1, other?.hosts.kafka1]).toEqual(["10.0.0.7", "203.0.113.7"]);
});

test("behind NAT, Docker publishes no port on the advertised address, which the server lacks", () => {
  const stack = wefeStack({}, { images: { archives: "images" } });
  const servers = Object.entries(stack.servers ?? {}).map(([name, one]) => [
    name,
    { ...one, listenAddress: "10.9.0.1" },
  ]);
  const ports = planOf({ ...stack, servers: Object.fromEntries(servers) })
    .services.filter(({ bridge }) => bridge)
    .flatMap((service) => service.ports);
  expect([...new Set(ports.map(({ address, listenAddress = address }) => listenAddress))].sort()).toEqual([
    "0.0.0.0",
    "172.30.0.1",
  ]);
});

const named = (server: string) => ({ [`servers.${server}.address`]: "ff1.example.com" });

test.each([
  { what: "a peer", stack: stackWith(named("p1")), errors: [] },
  {
    what: "a Raft orderer",
    stack: stackWith({ ...named("o1"), "fabric.ordering.type": "etcdraft" }),
    errors: [],
  },
  { what: "the registry", stack: stackWith({ ...named("p1"), "images.registry.server": "p1" }), errors: [] },
  { what: "a Kafka orderer", stack: stackWith(named("o1")), errors: ["servers.o1.address address-not-ip"] },
  { what: "a broker", stack: stackWith(named("k1")), errors: ["servers.k1.address address-not-ip"] },
  {
    what: "a FISCO BCOS node",
    stack: chain("3.7.3", named("k1")),
    errors: ["servers.k1.address address-not-ip"],
  },
])("a DNS name as the address of $what gives $errors", ({ stack, errors }) => {
  expect(errorsOf(stack)).toEqual(errors);
});

test.each([
  ["servers.p1.address", "10.0.1.256"],
  ["servers.p1.address", "localhost"],
  ["servers.p1.listenAddress", "p1.example.com"],
  ["servers.p1.listenAddress", "127.0.0.1"],
  ["servers.p1.externalAddress", "0.0.0.0"],
  ["servers.p1.externalAddress", "ledger.example.com:7051"],
])("%s cannot be %s", (path, value) => {
  expect(errorsOf(stackWith({ [path]: value }))).toEqual([expect.stringContaining(path)]);
});
