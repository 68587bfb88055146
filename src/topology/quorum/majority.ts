import {
  interruption,
  type Loss,
  noLoss,
  type RestartSimulation,
  refusal,
  remainingMembers,
} from "./rules.js";

/** Returns the impact on a majority quorum while these members are down. @param what the members' display name */
export function majorityLoss(
  unreachable: readonly string[],
  walk: Pick<RestartSimulation, "quorum" | "up" | "idle">,
  what: string,
): Loss {
  const majority = Math.floor(walk.quorum.members.length / 2) + 1;
  return lossBelow(majority, "a majority is", unreachable, walk, what);
}

/**
 * Returns the impact while these members are down, for a quorum that requires `needed` members.
 * @param because describes the threshold, e.g. `a majority is`
 * @param what the members' display name
 */
export function lossBelow(
  needed: number,
  because: string,
  unreachable: readonly string[],
  walk: Pick<RestartSimulation, "quorum" | "up" | "idle">,
  what: string,
): Loss {
  const size = walk.quorum.members.length;
  const rest = remainingMembers(walk, unreachable).filter((name) => !walk.idle.has(name)).length;
  if (rest >= needed) return noLoss;
  if (needed === size && rest === size - 1) return interruption(size, what);
  return refusal(`${rest} of ${size} would be left, ${because} ${needed}`);
}
