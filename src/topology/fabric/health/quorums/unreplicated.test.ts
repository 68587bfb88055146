import { expect, test } from "vitest";
import { emptyStatus } from "../../../../state/status.js";
import type { HeightsByService } from "../../../health/heights.js";
import type { FabricPlan } from "../../plan/types.js";
import { isComplete, lackedByAll, storedData } from "./unreplicated.js";

const plan = (policy: string) =>
  ({
    ordering: { endpoints: { orderer0: {} } },
    organizations: [
      { mspId: "A", domain: "a.com", peers: ["p0.a.com", "p1.a.com"] },
      { mspId: "B", domain: "b.com", peers: ["p0.b.com"] },
    ],
    channels: [
      {
        name: "ch",
        peers: ["p0.a.com", "p1.a.com", "p0.b.com"],
        chaincodes: [{ name: "cc", collections: [{ name: "prices", policy }] }],
      },
    ],
  }) as unknown as FabricPlan;

const withoutReplica = (policy: string, heights: HeightsByService) =>
  storedData(plan(policy), emptyStatus, "p0.a.com", heights)
    .filter(({ replicas }) => replicas.length === 0)
    .map(({ description }) => description);

const prices = "private data collection prices of cc in channel ch";
const implicit = "private data collection _implicit_org_A in channel ch";

test.each([
  { policy: "OR('A.member')", running: ["orderer0", "p1.a.com"], lost: [] },
  { policy: "OR('A.member')", running: ["orderer0", "p0.b.com"], lost: [prices, implicit] },
  { policy: 'OR("A.member")', running: ["orderer0", "p0.b.com"], lost: [prices, implicit] },
  { policy: "OR('A.member','B.member')", running: ["orderer0", "p0.b.com"], lost: [implicit] },
  // No peer satisfies this policy, so none gets the data that another has endorsed.
  { policy: "OR('A.client')", running: ["orderer0", "p1.a.com"], lost: [prices] },
  { policy: "OR('B.member')", running: ["orderer0", "p1.a.com"], lost: [] },
  { policy: "OR('B.member')", running: ["p1.a.com"], lost: ["blocks of channel ch"] },
])(
  "with the policy $policy and the nodes $running, a peer of A alone has $lost",
  ({ policy, running, lost }) => {
    const heights = Object.fromEntries(running.map((name) => [name, { ch: 9 }]));
    expect(withoutReplica(policy, heights)).toEqual(lost);
  },
);

test.each([{}, { ch: 3 }])("a peer with the heights %j does not have the collection yet", (heights) => {
  const running = { orderer0: { ch: 9 }, "p1.a.com": heights };
  expect(withoutReplica("OR('A.member')", running)).toEqual([prices, implicit]);
});

test.each([
  { collection: { chaincode: "cc", name: "prices", blockToLive: 0 }, gap: "cc/prices", complete: false },
  { collection: { chaincode: "cc", name: "prices", blockToLive: 0 }, gap: "other/prices", complete: true },
  { collection: { chaincode: "cc", name: "prices", blockToLive: 0 }, gap: "cc/offers", complete: true },
  { collection: { chaincode: "cc", name: "prices", blockToLive: 4 }, gap: "cc/prices", complete: false },
  { collection: { chaincode: "cc", name: "prices", blockToLive: 3 }, gap: "cc/prices", complete: true },
  { collection: { name: "_implicit_org_A", blockToLive: 0 }, gap: "cc/_implicit_org_A", complete: false },
  {
    collection: { name: "_implicit_org_A", blockToLive: 0 },
    gap: "_lifecycle/_implicit_org_A",
    complete: true,
  },
])("at height 10, a peer that lacks $gap in block 5 has all of $collection: $complete", (row) => {
  const data = { description: "", channel: "ch", collection: row.collection, replicas: [], height: 10 };
  expect(isComplete(data, new Map([[row.gap, 5]]))).toBe(row.complete);
});

test.each([
  { given: "no peer has it", collection: "cc/prices", lacking: 3, isLost: true },
  { given: "one peer has it", collection: "cc/prices", lacking: 2, isLost: false },
  { given: "it is in an implicit collection", collection: "cc/_implicit_org_B", lacking: 3, isLost: true },
  { given: "it is a partner's", collection: "cc/_implicit_org_C", lacking: 3, isLost: false },
  { given: "it is an approval", collection: "_lifecycle/_implicit_org_A", lacking: 3, isLost: false },
])("if $given, a private write is lost: $isLost", ({ collection, lacking, isLost }) => {
  const write = { block: 8, id: "5f3a", collection };
  const peers = ["p0.a.com", "p0.b.com", "p1.a.com"].map((peer, index) => ({
    stored: storedData(plan("OR('A.member')"), emptyStatus, peer, { orderer0: { ch: 10 } }),
    missing: index < lacking ? [write] : [],
  }));
  expect(lackedByAll(peers)).toEqual(isLost ? [write] : []);
});
