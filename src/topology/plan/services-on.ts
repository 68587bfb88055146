import type { PlannedService } from "./model/service.js";

/** Cached index by server. In a large network, scanning all services for each server would take minutes. */
const known = new WeakMap<readonly PlannedService[], Map<string, PlannedService[]>>();

/** Returns the services on a server, in plan order. */
export function servicesOn(services: readonly PlannedService[], server: string): readonly PlannedService[] {
  const byServer = known.get(services) ?? groupedBy(services, (service) => service.server);
  known.set(services, byServer);
  return byServer.get(server) ?? [];
}

/** Groups items by key, in input order. */
export function groupedBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}
