import { interruption, type Loss, left, noLoss, refusal, type Walk } from "./rules.js";

/** What a quorum that needs a majority loses while these members are away. @param what its members in messages */
export function majorityLoss(
  away: readonly string[],
  walk: Pick<Walk, "quorum" | "up" | "idle">,
  what: string,
): Loss {
  const majority = Math.floor(walk.quorum.members.length / 2) + 1;
  return lossBelow(majority, "a majority is", away, walk, what);
}

/**
 * What a quorum loses while these members are away, if it works with `needed` members or more.
 * @param because what the number is, e.g. `a majority is`
 * @param what its members in messages
 */
export function lossBelow(
  needed: number,
  because: string,
  away: readonly string[],
  walk: Pick<Walk, "quorum" | "up" | "idle">,
  what: string,
): Loss {
  const size = walk.quorum.members.length;
  const rest = left(walk, away).filter((name) => !walk.idle.has(name)).length;
  if (rest >= needed) return noLoss;
  if (needed === size && rest === size - 1) return interruption(size, what);
  return refusal(`${rest} of ${size} would be left, ${because} ${needed}`);
}
