import { describe, expect, test } from "vitest";
import { collection } from "./schema.js";

describe("collection", () => {
  const base = { name: "prices", policy: "OR('Org1MSP.member')" };

  test.each([
    {},
    { requiredPeerCount: 0, maxPeerCount: 3, blockToLive: 100, memberOnlyRead: true, memberOnlyWrite: false },
    { endorsementPolicy: { signaturePolicy: "OR('Org1MSP.peer')" } },
    { endorsementPolicy: { channelConfigPolicy: "/Channel/Application/Endorsement" } },
  ])("accepts a valid collection: %j", (more) => {
    expect(collection.parse({ ...base, ...more })).toEqual({ ...base, ...more });
  });

  test.each([
    { memberOnlyRed: true },
    { memberOnlyRead: "yes" },
    { blockToLive: "forever" },
    { blockToLive: -5 },
    { maxPeerCount: 2 ** 31 },
    { requiredPeerCount: 0.5 },
    { name: "_prices" },
    { policy: "" },
    { endorsementPolicy: "OR('Org1MSP.peer')" },
    { endorsementPolicy: {} },
  ])("rejects a collection that the peer would reject or ignore: %j", (more) => {
    expect(collection.safeParse({ ...base, ...more }).success).toBe(false);
  });
});
