import { expect, test } from "vitest";
import type { Answers } from "./answers.js";
import { placeStarter } from "./placement.js";

const organizations = [
  { name: "Org1", domain: "org1.example.com", peers: 2 },
  { name: "Org2", domain: "org2.example.com", peers: 1 },
];

function answers(count: number, more: Partial<Answers> = {}): Answers {
  const servers = Array.from({ length: count }, (_, index) => ({ address: `10.0.0.${index + 1}` }));
  return {
    topology: "kafka",
    tier: "trial",
    data: "delete",
    domain: "example.com",
    organizations,
    servers: { kind: "listed", servers },
    ...more,
  };
}

test.each([
  { tier: "trial", servers: 6, orderers: 3 },
  { tier: "economy", servers: 6, orderers: 3 },
  { tier: "production", servers: 4, orderers: 3 },
  { tier: "production", servers: 5, orderers: 5 },
  { tier: "production", servers: 8, orderers: 5 },
] as const)(
  "Raft in tier $tier on $servers servers gets $orderers orderers, each on a separate server",
  (one) => {
    const placed = placeStarter(answers(one.servers, { topology: "raft", tier: one.tier }));
    expect(new Set(placed.orderers).size).toBe(one.orderers);
    expect(placed.orderers).toHaveLength(one.orderers);
    expect([...placed.zookeeper, ...placed.kafka]).toEqual([]);
    const used = [...placed.orderers, ...Object.values(placed.peers).flat()];
    expect(new Set(used).size).toBe(one.servers);
  },
);

test("dedicated servers are named after their roles on Raft", () => {
  expect(placeStarter(answers(8, { topology: "raft", tier: "production" })).servers).toEqual(
    "o1 o2 o3 o4 o5 p1 p2 p3".split(" "),
  );
});

test("with one server per service, servers are dedicated and named after their roles", () => {
  expect(placeStarter(answers(13))).toEqual({
    servers: ["zk1", "zk2", "zk3", "k1", "k2", "k3", "k4", "o1", "o2", "o3", "p1", "p2", "p3"],
    zookeeper: ["zk1", "zk2", "zk3"],
    kafka: ["k1", "k2", "k3", "k4"],
    orderers: ["o1", "o2", "o3"],
    peers: { Org1: ["p1", "p2"], Org2: ["p3"] },
  });
});

test.each([4, 5, 7, 12])(
  "on %d servers no two members of a quorum share a server, and no server is idle",
  (count) => {
    const placed = placeStarter(answers(count));
    for (const members of [placed.zookeeper, placed.kafka, placed.orderers])
      expect(new Set(members).size).toBe(members.length);
    const used = [
      ...placed.zookeeper,
      ...placed.kafka,
      ...placed.orderers,
      ...Object.values(placed.peers).flat(),
    ];
    expect(new Set(used).size).toBe(count);
  },
);

test("a single server runs all services", () => {
  expect(placeStarter(answers(1)).kafka).toEqual(["s1", "s1", "s1", "s1"]);
});

test("a placement with more servers than services is refused", () => {
  expect(() => placeStarter(answers(14))).toThrow("14 servers for 13 services; give 13 or fewer");
});

test("the larger servers of an inventory get the peers", () => {
  const servers = {
    kind: "inventory",
    path: "hosts.yaml",
    memoryMiB: { a: 2048, b: 8192, c: 8192, d: 8192 },
  } as const;
  const placed = placeStarter({ ...answers(1), servers });
  expect(placed.servers).toEqual(["a", "b", "c", "d"]);
  expect([...(placed.peers.Org1 ?? []), ...(placed.peers.Org2 ?? [])].sort()).toEqual(["b", "c", "d"]);
});

test.each([
  { tier: "trial", peers: undefined, count: 1 },
  { tier: "economy", peers: undefined, count: 2 },
  { tier: "professional", peers: undefined, count: 2 },
  { tier: "production", peers: undefined, count: 2 },
  { tier: "production", peers: 1, count: 1 },
] as const)(
  "in tier $tier, the answer of $peers peers gives $count on separate servers",
  ({ tier, peers, count }) => {
    const servers = {
      kind: "inventory",
      path: "hosts.yaml",
      memoryMiB: { a: 99_000, b: 98_000, c: 900_000 },
    } as const;
    const three = ["A", "B", "C"].map((name) => ({ name, domain: `${name}.example.com`, peers }));
    const placed = placeStarter(answers(1, { topology: "raft", tier, servers, organizations: three }));
    for (const own of Object.values(placed.peers))
      expect([own.length, new Set(own).size]).toEqual([count, count]);
  },
);
