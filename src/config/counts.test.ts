import { expect, test } from "vitest";
import { bigServer } from "../../test/support/topology/rules/stack.js";
import { loadStack } from "./load.js";

const named = <T>(count: number, entry: (nth: number) => T) =>
  Object.fromEntries(Array.from({ length: count }, (_, nth) => [`n${nth}`, entry(nth)]));

/** Every organisation is in every channel. */
function fabric({ organizations = 1, peers = 1, users = 0, channels = 1, chaincodes = 0 }, channel = {}) {
  const members = named(organizations, (nth) => ({
    domain: `n${nth}.example.com`,
    peers: named(peers, () => "s"),
    users: Object.keys(named(users, String)),
  }));
  return {
    fabric: {
      version: "2.5",
      ordering: { type: "etcdraft", organization: { domain: "example.com" }, orderers: { o: "s" } },
      organizations: members,
      channels: named(channels, () => ({
        organizations: Object.keys(members),
        chaincodes: named(chaincodes, () => ({ image: "cc" })),
        ...channel,
      })),
    },
  };
}

const fisco = (agencies: number, nodes: number) => ({
  fisco: { version: "3.16.3", agencies: named(agencies, () => ({ nodes: named(nodes, () => "s") })) },
});

const wefe = (members: number) => ({
  wefe: {
    package: { path: "wefe.tar" },
    union: { server: "s" },
    members: named(members, () => ({ server: "s" })),
  },
});

const load = (settings: object) =>
  loadStack(
    { tier: "trial", servers: { s: bigServer("10.0.0.1") }, ...settings },
    { stack: "test", directory: "/" },
  );

test.each([
  { of: "servers", most: 5000, stack: (n: number) => ({ servers: named(n, () => bigServer("10.0.0.1")) }) },
  { of: "organisations", most: 500, stack: (n: number) => fabric({ organizations: n }) },
  { of: "nodes", most: 1000, stack: (n: number) => fabric({ peers: n - 1 }) },
  { of: "listed users", most: 5000, stack: (n: number) => fabric({ users: n }) },
  { of: "channels", most: 1000, stack: (n: number) => fabric({ channels: n }) },
  { of: "channel memberships", most: 200, stack: (n: number) => fabric({ peers: 100, channels: n }) },
  { of: "chaincodes", most: 2000, stack: (n: number) => fabric({ chaincodes: n }) },
  { of: "chaincode containers", most: 100, stack: (n: number) => fabric({ peers: 100, chaincodes: n }) },
  { of: "agencies", most: 500, stack: (n: number) => fisco(n, 1) },
  { of: "nodes", most: 1000, stack: (n: number) => fisco(1, n) },
  { of: "members", most: 500, stack: wefe },
])("a stack of size $most loads, and a larger one has too many $of", ({ of, most, stack }) => {
  expect(load(stack(most)).findings).toEqual([]);
  expect(load(stack(most + 1))).toMatchObject({
    settings: undefined,
    findings: [{ rule: "too-large", message: expect.stringContaining(`too many ${of}`) }],
  });
});

test("listing fewer peers in the channels remedies too many memberships and containers", () => {
  const size = { peers: 100, channels: 300, chaincodes: 1 };
  expect(load(fabric(size)).findings.map(({ found }) => found)).toEqual(["30,000", "30,000"]);
  expect(load(fabric(size, { peers: { n0: ["n0", "n1"] } })).findings).toEqual([]);
});
