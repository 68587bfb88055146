import { conditionOf } from "../../../runtime/condition.js";
import type { Health, Heights, UnmetCondition } from "./rules.js";

/** Blocks by which a node may lag and still count as serving. Heights are not read at the same instant. */
export const toleratedLag = 50;

/** Merges two sets of heights, keeping the greater height of each ledger. */
export function highest(one: Heights, other: Heights): Heights {
  const ledgers = [...new Set([...Object.keys(one), ...Object.keys(other)])];
  return Object.fromEntries(
    ledgers.map((ledger) => [ledger, Math.max(one[ledger] ?? 0, other[ledger] ?? 0)]),
  );
}

/** Returns a member's heights. Empty if it has no ledger or does not respond. */
export function heightsOf(health: Health, member: string): Heights {
  return health.members[member]?.heights ?? {};
}

/** Returns the greatest height of each ledger among the other members. */
export function heightsOfOthers(health: Health, member: string): Heights {
  return Object.entries(health.members)
    .filter(([name]) => name !== member)
    .reduce<Heights>((found, [, { heights = {} }]) => highest(found, heights), {});
}

/** Returns the ledgers in which a member has not reached the target height. */
export function laggingLedgers(
  { rules }: Health,
  member: string,
  heights: Heights,
  target: Heights,
): UnmetCondition[] {
  return Object.entries(target)
    .filter(([ledger, height]) => (heights[ledger] ?? 0) < height)
    .map(([ledger, height]) => ({
      member,
      ...conditionOf(`${rules.ledger ?? ""}${ledger}: `, { at: heights[ledger] ?? 0, of: height }),
    }));
}
