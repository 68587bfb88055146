import { byName } from "../names.js";
import { bridgeDrift } from "./bridges.js";
import { containerDrift } from "./containers.js";
import { hostDrift } from "./host.js";
import type { ActualServers, Desired, Drift } from "./types.js";

/** Returns all differences between the servers and the applied state. Servers that were not inspected are skipped. */
export function serverDrift(desired: Desired, observed: ActualServers): Drift[] {
  return sortDrift([
    ...containerDrift(desired, observed),
    ...bridgeDrift(desired, observed),
    ...hostDrift(desired, observed),
  ]);
}

/** Sorts drift by server, then name, independent of locale. */
export function sortDrift(drift: readonly Drift[]): Drift[] {
  return [...drift].sort((a, b) => byName(a.server, b.server) || byName(a.name, b.name));
}
