import { expect, test } from "vitest";
import { textOf } from "../../../../runtime/condition.js";
import { channelHeight, membershipObstacles } from "./membership-change.js";

test.each([
  {
    change: "one to two, far behind",
    heights: [900, 206],
    joining: "o1",
    waitsFor: ["o1: height 206 of 900"],
  },
  { change: "one to two, caught up", heights: [905, 900], joining: "o1", waitsFor: [] },
  {
    change: "a removal while the successor is behind",
    heights: [900, 900, 6],
    waitsFor: ["o2: height 6 of 900"],
  },
  {
    change: "a joining orderer that is down",
    heights: [900, 900, "down"],
    joining: "o2",
    waitsFor: ["o2: down"],
  },
  { change: "a spare member that is down", heights: [900, 900, "down"], waitsFor: [] },
  { change: "a needed member that is down", heights: [900, "down"], waitsFor: ["o1: down"] },
  { change: "other owners that form the quorum", heights: ["down"], size: 3, waitsFor: [] },
  {
    change: "two of five down on BFT",
    type: "BFT",
    heights: [900, 900, 900, "down", "down"],
    waitsFor: ["o3: down", "o4: down"],
  },
])(
  "$change waits for $waitsFor",
  ({ type = "etcdraft", heights, size = heights.length, joining, waitsFor }) => {
    const own = heights.map((height, index) => ({ name: `o${index}`, height }));
    expect(membershipObstacles({ type, size, own, joining }, 900).map(textOf)).toEqual(waitsFor);
  },
);

test.each([[[900, 6]], [[900, 900, 6]], [[900, 1e9, 899]]])(
  "the height of a channel with %j is 900",
  (heights) => expect(channelHeight(heights)).toBe(900),
);
