import { expect, test } from "vitest";
import { compareHeights, higherOf } from "./heights.js";

test("merging two records keeps all ledgers, each at the greater height", () => {
  expect(higherOf({ p1: { ch: 5, sys: 2 }, p2: { ch: 7 } }, { p1: { ch: 6 }, p3: { ch: 1 } })).toEqual({
    p1: { ch: 6, sys: 2 },
    p2: { ch: 7 },
    p3: { ch: 1 },
  });
});

test("a recorded height counts as retained only if the ledger is readable and has reached it", () => {
  const before = { p10: { ch: 5 }, p2: { ch: 5, sys: 3 }, p3: { ch: 9 } };
  expect(compareHeights(before, { p2: { ch: 4, sys: 3 }, p10: { ch: 8 } })).toEqual([
    { service: "p2", channel: "ch", before: 5, now: 4, kept: false },
    { service: "p2", channel: "sys", before: 3, now: 3, kept: true },
    { service: "p3", channel: "ch", before: 9, kept: false },
    { service: "p10", channel: "ch", before: 5, now: 8, kept: true },
  ]);
});
