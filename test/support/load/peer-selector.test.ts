import { expect, test } from "vitest";
import { PeerSelector } from "./peer-selector.js";

test("the organisation's own peer is used until it fails, and is tried again ten seconds later", () => {
  const choice = new PeerSelector(["own", "other"]);
  expect(choice.select(0)).toBe("own");
  choice.recordFailure("own", 1_000);
  expect(choice.select(1_000)).toBe("other");
  expect(choice.select(10_999)).toBe("other");
  expect(choice.select(11_000)).toBe("own");
});

test("when all peers have failed, the peer that failed first is tried first", () => {
  const choice = new PeerSelector(["a", "b", "c"]);
  choice.recordFailure("b", 1_000);
  choice.recordFailure("c", 2_000);
  choice.recordFailure("a", 3_000);
  expect(choice.select(3_000)).toBe("b");
});

test("an empty list of peers is rejected", () => {
  expect(() => new PeerSelector([])).toThrow("no peer to choose from");
});
