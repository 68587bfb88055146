import { expect, test } from "vitest";
import { type Listing, missingListings } from "./discovery.js";

const peers = [
  { name: "a", mspId: "A" },
  { name: "b", mspId: "B" },
  { name: "r", mspId: "A", rekeyed: true },
] as const;

/** @param pairs observers and the peers that they list, e.g. `aa ab`. The peer x belongs to a partner */
const listings = (pairs: string, rest: Partial<Listing> = {}): Listing[] =>
  pairs.split(" ").map(([observer = "", peer = ""]) => ({
    observer,
    peer,
    channel: "ch",
    endpoint: peer,
    incarnation: 1,
    chaincodes: ["cc"],
    mspId: peers.find(({ name }) => name === peer)?.mspId ?? "X",
    ...rest,
  }));

test.each([
  { given: "all are back", now: listings("aa ab ax ba bb"), missing: [] },
  { given: "it has found nobody", now: listings("aa bb"), missing: ["a waits", "a warns", "b waits"] },
  {
    given: "it does not respond",
    now: listings("bb"),
    missing: ["a waits", "a waits", "a warns", "b waits"],
  },
  { given: "only the partner is missing", now: listings("aa ab ba bb"), missing: ["a warns"] },
  { given: "the other peer has failed", now: listings("aa ax"), missing: [] },
  {
    given: "the other lists the old process",
    now: [...listings("ab ax ba bb"), ...listings("aa", { incarnation: 2 })],
    missing: ["b waits"],
  },
  {
    given: "it is listed without its chaincode",
    now: [...listings("aa ab ax bb"), ...listings("ba", { chaincodes: [] })],
    missing: ["b waits"],
  },
  {
    given: "a partner uses our peer's name",
    now: [...listings("aa ax ba bb"), ...listings("ab", { mspId: "X" })],
    missing: ["a waits"],
  },
  {
    given: "its endpoint has changed",
    now: listings("aa ax bb", { endpoint: "new" }),
    missing: ["a warns", "b warns"],
  },
  { given: "the two never saw each other", before: "aa bb", now: listings("aa bb"), missing: [] },
  { given: "it was down before", before: "bb", now: listings("aa ab bb"), missing: ["b warns"] },
  {
    given: "it rejects a revoked key",
    before: "aa ar ra rr",
    now: listings("aa rr"),
    missing: ["a warns", "r warns"],
  },
])("peer a restarts and $given: $missing", ({ before = "aa ab ax ba bb", now, missing }) => {
  const found = missingListings("a", peers, { before: listings(before), now });
  expect(found.map(({ observer, isRequired }) => `${observer} ${isRequired ? "waits" : "warns"}`)).toEqual(
    missing,
  );
});
