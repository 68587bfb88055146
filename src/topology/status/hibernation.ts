import type { Observation, ObservedHibernation } from "./observed.js";

/** Returns the latest hibernation record of a network, or undefined if it is awake. */
export function hibernationOf({ servers }: Pick<Observation, "servers">): ObservedHibernation | undefined {
  return Object.values(servers)
    .flatMap(({ sleep }) => sleep ?? [])
    .sort((a, b) => (a.since < b.since ? 1 : -1))[0];
}
