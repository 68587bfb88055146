import { expect, test } from "vitest";
import { emptyStatus } from "../../../state/status.js";
import type { FabricPlan } from "../types.js";
import { unreplicatedData } from "./unreplicated.js";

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
    expect(unreplicatedData(plan(policy), emptyStatus, "p0.a.com", heights)).toEqual(lost);
  },
);

test.each([{}, { ch: 3 }])("a peer with the heights %j does not have the collection yet", (heights) => {
  const running = { orderer0: { ch: 9 }, "p1.a.com": heights };
  expect(unreplicatedData(plan("OR('A.member')"), emptyStatus, "p0.a.com", running)).toEqual([
    prices,
    implicit,
  ]);
});
