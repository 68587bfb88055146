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
  simulation: Pick<RestartSimulation, "quorum" | "up" | "idle">,
  what: string,
): Loss {
  const majority = Math.floor(simulation.quorum.members.length / 2) + 1;
  return lossBelow(majority, "a majority is", unreachable, simulation, what);
}

/**
 * Returns the impact while these members are down, for a quorum that requires `needed` members.
 * @param because the text before the threshold, e.g. `a majority is` in `1 of 3 would be left, a majority is 2`
 * @param what the members' display name
 */
export function lossBelow(
  needed: number,
  because: string,
  unreachable: readonly string[],
  simulation: Pick<RestartSimulation, "quorum" | "up" | "idle">,
  what: string,
): Loss {
  const size = simulation.quorum.members.length;
  const rest = remainingMembers(simulation, unreachable).filter((name) => !simulation.idle.has(name)).length;
  if (rest >= needed) return noLoss;
  if (needed === size && rest === size - 1) return interruption(size, what);
  return refusal(`${rest} of ${size} would be left, ${because} ${needed}`);
}
