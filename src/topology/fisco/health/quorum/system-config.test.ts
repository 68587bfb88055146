import { expect, test } from "vitest";
import { observedChain } from "../../../../../test/support/topology/fisco/health.js";
import { unableToFollow } from "./system-config.js";

test.each([
  { chain: "1 1 1 1 o f", old: "", unable: "" },
  { chain: "1 1 1 1 o f", old: "5", unable: "5" },
  { chain: "1 1 1 1 o f", old: "6", unable: "6" },
  { chain: "1 1 1 1z ox fu", old: "", unable: "4,5,6" },
])("in $chain, with an old node $old, the raise waits for $unable", ({ chain, old, unable }) => {
  const health = observedChain(chain, { version: "3.16.4", but: { [old]: { version: "3.7.3" } } });
  const quorum = { name: "fisco", members: [..."123456"].map((name) => ({ name })) };
  expect(
    unableToFollow(quorum, health, "3.16.4")
      .map(({ member }) => member)
      .join(),
  ).toBe(unable);
});
