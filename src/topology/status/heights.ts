import { isUp } from "../quorum/health.js";
import { heightsOf as ofMember } from "../quorum/heights.js";
import type { ObservedQuorum } from "./observed.js";

/** Returns the block heights of all live members, by ledger, then by member. */
export function heightsOf(quorums: readonly ObservedQuorum[]): Record<string, Record<string, number>> {
  const byLedger: Record<string, Record<string, number>> = {};
  for (const { quorum, health } of quorums)
    for (const member of quorum.members.filter((one) => isUp(one, health)))
      for (const [ledger, height] of Object.entries(ofMember(health, member.name)))
        byLedger[ledger] = { ...byLedger[ledger], [member.name]: height };
  return byLedger;
}

/** Returns the greatest height of each ledger across all members. */
export function highestOf(quorums: readonly ObservedQuorum[]): Record<string, number> {
  return Object.fromEntries(
    Object.entries(heightsOf(quorums)).map(([ledger, heights]) => [
      ledger,
      Math.max(...Object.values(heights)),
    ]),
  );
}
