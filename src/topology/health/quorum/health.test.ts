import { expect, test } from "vitest";
import { ensemble, ledgers, quorumOf } from "../../../../test/support/topology/quorums.js";
import { isUp } from "./health.js";
import { restartOrder } from "./restart-order.js";
import { mayRollOut } from "./rollout.js";
import type { Health, MemberProbeResult } from "./rules.js";

const date = "2027-01-01T00:00:00.000Z";

function withFault(health: Health, names: string, fault: Partial<MemberProbeResult>): Health {
  const members = Object.entries(health.members).map(([name, one]) => [
    name,
    names.includes(name) ? { ...one, ...fault } : one,
  ]);
  return { ...health, members: Object.fromEntries(members) };
}

const peers = ledgers("peer", {}, {}, {});

test.each([
  { given: "a revoked peer", health: withFault(peers, "3", { isRevoked: true }), counts: true },
  { given: "an expired peer", health: withFault(peers, "3", { expired: date }), counts: false },
  {
    given: "a peer whose certificate is not valid yet",
    health: withFault(peers, "3", { validFrom: date }),
    counts: false,
  },
  {
    given: "the only expired voter",
    health: withFault(ensemble("FLF"), "3", { expired: date }),
    counts: true,
  },
])("$given restarts first, and counts for its quorum: $counts", ({ health, counts }) => {
  expect(restartOrder(quorumOf(3), health, ["1", "2", "3"])[0]?.member).toBe("3");
  expect(isUp({ name: "3" }, health)).toBe(counts);
});

test("several expired voters count as down, because none could rejoin the others", () => {
  expect(isUp({ name: "3" }, withFault(ensemble("FLF"), "13", { expired: date }))).toBe(false);
});

test("a revoked peer that no longer receives blocks does not block its own replacement", () => {
  const serving = { chaincodes: [{ packageId: "cc_1:a", ready: true }] } as Partial<MemberProbeResult>;
  const health = withFault(withFault(ledgers("peer", { ch: 90 }, { ch: 20 }), "12", serving), "2", {
    isRevoked: true,
  });
  expect(mayRollOut(quorumOf(2), health, { changing: ["1"], joining: [] }).ok).toBe(false);
  expect(mayRollOut(quorumOf(2), health, { changing: ["1", "2"], joining: [] }).ok).toBe(true);
});
