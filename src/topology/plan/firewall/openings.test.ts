import { expect, test } from "vitest";
import { planWithoutFabric } from "../../../../test/support/topology/bridged.js";
import { referenceStack, settingsOf } from "../../../../test/support/topology/stack.js";
import { planOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import { planNetwork } from "../plan.js";
import { type ExternalSources, firewallsOf } from "./openings.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "test" });

function firewallOf(server: string, outside: Partial<ExternalSources> = {}) {
  return firewallsOf(plan, { operator: [], clients: [], ...outside }).find((one) => one.server === server);
}

test("a broker allows the other brokers and the orderers, by address, only on its client port", () => {
  expect(firewallOf("k1", { operator: ["203.0.113.7"] })).toEqual({
    stack: "test",
    server: "k1",
    subnets: [],
    address: "10.0.0.14",
    ssh: {
      port: 22,
      service: "ssh",
      from: [
        { name: "operator", network: "203.0.113.7" },
        { name: "k2", network: "10.0.0.15" },
        { name: "k3", network: "10.0.0.16" },
        { name: "k4", network: "10.0.0.17" },
        { name: "o1", network: "10.0.0.18" },
        { name: "o2", network: "10.0.0.19" },
        { name: "o3", network: "10.0.0.20" },
        { name: "zk1", network: "10.0.0.11" },
        { name: "zk2", network: "10.0.0.12" },
        { name: "zk3", network: "10.0.0.13" },
      ],
    },
    services: [
      {
        port: 9092,
        service: "kafka1 client",
        from: [
          { name: "k2", network: "10.0.0.15" },
          { name: "k3", network: "10.0.0.16" },
          { name: "k4", network: "10.0.0.17" },
          { name: "o1", network: "10.0.0.18" },
          { name: "o2", network: "10.0.0.19" },
          { name: "o3", network: "10.0.0.20" },
        ],
      },
    ],
  });
});

test("ZooKeeper's internal ports allow the ensemble, and its client port also allows the brokers", () => {
  const names = firewallOf("zk2")?.services.map(({ port, from }) => [
    port,
    from.map(({ name }) => name).join(" "),
  ]);
  expect(names).toEqual([
    [2181, "k1 k2 k3 k4 zk1 zk3"],
    [2888, "zk1 zk3"],
    [3888, "zk1 zk3"],
  ]);
});

test("a server allows SSH from the servers that connect to it and from those that it connects to", () => {
  const dials: Record<string, string[]> = { p1: ["o1"], p2: ["p1"] };
  const servers = plan.servers.map((one) => ({ ...one, dials: dials[one.name] ?? [] }));
  const firewalls = firewallsOf({ ...plan, servers }, { operator: [], clients: [] });
  const sources = firewalls.find(({ server }) => server === "p1")?.ssh.from;
  expect(sources?.map(({ name }) => name)).toEqual(["operator", "o1", "p2"]);
});

test("the operator and applications default to any address", () => {
  expect(firewallOf("o1")?.ssh.from[0]).toEqual({ name: "operator", network: "any" });
  expect(firewallOf("o1")?.services[0]?.from[0]).toEqual({ name: "clients", network: "any" });
  const reported = firewallOf("o1", { operator: ["203.0.113.7", "2001:db8::/32"], clients: ["10.8.0.0/16"] });
  expect(reported?.ssh.from.slice(0, 2)).toEqual([
    { name: "operator", network: "203.0.113.7" },
    { name: "operator", network: "2001:db8::/32" },
  ]);
  expect(reported?.services[0]?.from).toEqual([
    { name: "clients", network: "10.8.0.0/16" },
    { name: "p1", network: "10.0.0.21" },
    { name: "p2", network: "10.0.0.22" },
    { name: "p3", network: "10.0.0.23" },
  ]);
});

test("loopback endpoints (operations, admin, chaincode) have no firewall rules", () => {
  const ports = new Set(
    firewallsOf(plan, { operator: [], clients: [] }).flatMap(({ services }) =>
      services.map(({ port }) => port),
    ),
  );
  expect([...ports].sort()).toEqual([2181, 2888, 3888, 7050, 7051, 9092]);
});

test("traffic from a Docker network is allowed, because its services connect to each other through published ports", () => {
  const [server] = firewallsOf(planWithoutFabric(), { operator: [], clients: [] });
  expect(server?.services).toEqual([
    { port: 6379, service: "redis redis", from: [] },
    {
      port: 13_306,
      service: "mysql mysql",
      from: [{ name: "prod-wefe", network: "172.30.0.0/16" }],
      published: true,
    },
  ]);
});

test("WeFe services reach the local chain node and their databases from the Docker network", async () => {
  const { plan } = await planOf(wefeStack());
  const firewalls = firewallsOf(plan, { operator: [], clients: ["10.8.0.0/16"] });
  const from = (server: string, port: number) =>
    firewalls
      .find((one) => one.server === server)
      ?.services.find((one) => one.port === port)
      ?.from.map(({ name, network }) => `${name} ${network}`);
  const bridge = "prod-wefe 172.30.0.0/16";
  expect(from("u1", 20_200)).toEqual(["clients 10.8.0.0/16", bridge]);
  expect(from("m1", 3306)).toEqual([bridge]);
  expect(from("u1", 8086)).toEqual(["clients 10.8.0.0/16", "m1 10.0.0.2", bridge]);
});
