import { expect, test } from "vitest";
import type { FabricPlan } from "../types.js";
import { unreplicatedData } from "./unreplicated.js";

const plan = (policy: string) =>
  ({
    ordering: { endpoints: { orderer0: {} } },
    organizations: [
      { mspId: "A", peers: ["a0", "a1"] },
      { mspId: "B", peers: ["b0"] },
    ],
    channels: [
      {
        name: "ch",
        peers: ["a0", "a1", "b0"],
        chaincodes: [{ name: "cc", collections: [{ name: "prices", policy }] }],
      },
    ],
  }) as unknown as FabricPlan;

test.each([
  { policy: "OR('A.member')", running: ["orderer0", "a1"], lost: [] },
  {
    policy: "OR('A.member')",
    running: ["orderer0", "a0", "b0"],
    lost: ["private data collection prices of cc"],
  },
  { policy: "OR('A.member','B.member')", running: ["orderer0", "b0"], lost: [] },
  { policy: "OR('B.member')", running: ["orderer0"], lost: [] },
  { policy: "OR('B.member')", running: [], lost: ["blocks of channel ch"] },
])(
  "reports $lost as lost with peer a0, given collection policy $policy and running nodes $running",
  ({ policy, running, lost }) => {
    const heights = Object.fromEntries(running.map((name) => [name, { ch: 9 }]));
    expect(unreplicatedData(plan(policy), "a0", heights)).toEqual(lost);
  },
);

test.each([{}, { ch: 3 }])("a peer with the heights %j does not have the collection yet", (a1) => {
  expect(unreplicatedData(plan("OR('A.member')"), "a0", { orderer0: { ch: 9 }, a1 })).toEqual([
    "private data collection prices of cc",
  ]);
});
