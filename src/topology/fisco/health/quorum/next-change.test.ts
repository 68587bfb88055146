import { describe, expect, test } from "vitest";
import {
  chainOf,
  desiredOf,
  membersOf,
  type Observed,
  observedChain,
} from "../../../../../test/support/topology/fisco/health.js";
import { changeText } from "../../changes/membership.js";
import { nextChange, simulateChanges } from "./next-change.js";

/** Returns the next change and its sender, the first unmet condition, or `done`. */
function next(now: string, desired: string, but: Observed["but"] = {}, height = 0): string {
  const health = observedChain(now, { but });
  const { unmet, change, sender } = nextChange(membersOf(health), health, desiredOf(desired), height);
  if (change) return `${changeText(change)} via ${sender}`;
  return unmet[0] ? `${unmet[0].member}: ${unmet[0].condition}` : "done";
}

test.each([
  ["1 1 1 1 o f", "1 1 1 1 o f", "done"],
  ["1 1 1 1 f", "1 1 1 1 1", "5: free → observer via 1"],
  ["1 1 1 1 o", "1 1 1 1 1", "5: observer → sealer via 1"],
  ["1 1 1 1x", "1 1 1 f", "4: sealer → free via 1"],
  // The sender is an active sealer, and the node itself only if there is no other.
  ["1 1 1 1", "o 1 1 1", "1: sealer → observer via 2"],
  ["o 1b 1 1 1", "f 1 1 1 1", "1: observer → free via 3"],
  ["1", "2", "1: sealer → sealer (weight 2) via 1"],
  // A node that joins must be running, connected and on the same chain. It must catch up before it is promoted.
  ["1 1 1 1 fs", "1 1 1 1 o", 'chain: "5: free → observer" requires 5 to be running'],
  ["1 1 1 1 fa", "1 1 1 1 o", "5: is not connected to 1, 2, 3, 4"],
  ["1 1 1 1 fg", "1 1 1 1 o", "5: has genesis block bbbbbbbb…, but the other nodes have aaaaaaaa…"],
  ["1 1 1 1 fb", "1 1 1 1 1", "5: free → observer via 1"],
  ["1 1 1 1 ob", "1 1 1 1 1", "5: is catching up: height 9 of 20"],
  ["1 1 1 1a o", "1 1 1 1 1", "5: observer → sealer via 1"],
  // A frozen sealer is connected, but does not count.
  [
    "1 1 1 1z",
    "f 1 1 1",
    'chain: "1: sealer → free" would leave the chain with an active weight of 2 out of 3',
  ],
  ["1 1 1x 1x", "1 1 f f", "chain: the chain cannot commit transactions"],
  ["1s 1s", "1 o", "chain: no node reports block 0"],
])("in state %s, with %s desired: %s", (now, desired, message) => {
  expect(next(now, desired).slice(0, message.length)).toBe(message);
});

test("a change waits until the previous one is in effect on every active sealer", () => {
  const before = { height: 19, ...chainOf("1 1 1 1 f") };
  expect(next("1 1 1 1 o", "1 1 1 1 1", {}, 21)).toBe("chain: no node reports block 21");
  expect(next("1 1 1 1 o", "1 1 1 1 1", { 3: before }, 20)).toBe("3: reports another membership");
  expect(next("1 1 1 1 o", "1 1 1 1 1", { 5: before }, 20)).toBe("5: is catching up: height 19 of 20");
});

test.each([
  { claim: "another node is free", height: 21, ...chainOf("1 f 1 1") },
  { claim: "it is the only sealer", height: 21, ...chainOf("1 f f f") },
  { claim: "it alone is a quorum and far ahead", height: 900, ...chainOf("99 f 1 1") },
])("a node obtains no transaction by claiming that $claim", ({ claim: _, ...state }) => {
  expect(next("1 1 1 1", "1 1 1 1", { 1: state })).toMatch(/^\d: reports another membership$/);
});

describe("a removed 3.x node, whose own ledger still lists it,", () => {
  test("does not delay the remaining sealer", () => {
    const but = {
      2: { height: 19, ...chainOf("1 1 f f") },
      3: { height: 18, ...chainOf("1 1 1 f") },
      4: { height: 17, ...chainOf("1 1 1 1") },
    };
    expect(next("1 f f f", "1 f f f", but)).toBe("done");
  });

  test("can rejoin after a restart, although no node synchronises with it", () => {
    const stale = { height: 19, ...chainOf("1 1 1 1"), peers: [], gatewayPeers: ["1", "2", "3", "4"] };
    expect(next("1 1 1 f", "1 1 1 1", { 4: stale })).toBe("4: free → observer via 1");
  });
});

describe("the preview's simulation", () => {
  function simulate(now: string, desired: string, moving?: string) {
    const health = observedChain(now);
    const simulation = simulateChanges(membersOf(health), health, desiredOf(desired), moving);
    return simulation && { ...simulation, changes: simulation.changes.map(changeText) };
  }

  test.each([
    ["1 1 1 1", "1 1 1 1 o", undefined, ["5: free → observer"]],
    ["1 1 1 1x", "f 1 1 1", undefined, ["1: sealer → free"]],
    ["1 1 1x 1x", "1 1 1 2", undefined, ["4: sealer → sealer (weight 2)"]],
    ["2 1 1 1", "2 1 1 1", "1", ["1: sealer (weight 2) → observer", "1: observer → sealer (weight 2)"]],
    ["1 1 1 1 o", "1 1 1 1 o", "5", []],
    ["1", "1", "1", []],
  ])(
    "accepts %s to %s (moving: %s), and assumes that missing containers start",
    (now, desired, moving, changes) => {
      expect(simulate(now, desired, moving)).toMatchObject({ changes, obstacle: undefined });
    },
  );

  test.each([
    ["1 1 1 1u", "f 1 1 1", undefined],
    ["1 1 1 1z", "1 1 1 2", undefined],
    ["1 1 1 1u", "1 1 1 1", "1"],
    // The move comes first, so a missing container has not started yet.
    ["1 1 1 1x", "1 1 1 1", "1"],
  ])("rejects %s to %s (moving: %s), until the inactive node is restored", (now, desired, moving) => {
    expect(simulate(now, desired, moving)).toMatchObject({
      obstacle: expect.stringContaining("would leave the chain with an active weight"),
      inactive: ["4"],
    });
    expect(simulate("1 1 1 1", desired, moving)?.obstacle).toBeUndefined();
  });

  test("does not call a node inactive because its new ID is not in use yet", () => {
    const health = observedChain("1 1 1 1u");
    const desired = desiredOf("f 1 1 1");
    const rotated = { name: "1", id: "new", role: "sealer", weight: 1 } as const;
    expect(simulateChanges(membersOf(health), health, [...desired, rotated], undefined, ["1"])).toMatchObject(
      {
        obstacle: expect.stringContaining("would leave the chain with an active weight"),
        inactive: ["4"],
      },
    );
  });

  test("has no result if no node responds", () => expect(simulate("1u 1u", "1 o")).toBeUndefined());
});
