import type { Seen, SeenSleep } from "./seen.js";

/** Returns the latest hibernation record of a network, or undefined if it is awake. */
export function sleepOf({ servers }: Pick<Seen, "servers">): SeenSleep | undefined {
  return Object.values(servers)
    .flatMap(({ sleep }) => sleep ?? [])
    .sort((a, b) => (a.since < b.since ? 1 : -1))[0];
}
