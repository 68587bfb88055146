import type { PlannedQuorum } from "./model/quorum.js";
import type { PlannedService } from "./model/service.js";

/**
 * Returns a function that finds the items of a list that have a key, in list order. Each list is indexed once, so it must
 * not change afterwards. In a large network, scanning it for each key would take minutes.
 * @param keysOf returns an item's key, or all its keys
 */
export function indexBy<Item>(keysOf: (item: Item) => string | readonly string[]) {
  const indexes = new WeakMap<readonly Item[], Map<string, Item[]>>();
  const indexOf = (items: readonly Item[]) => {
    const index = new Map<string, Item[]>();
    for (const item of items)
      for (const key of new Set([keysOf(item)].flat())) {
        if (!index.has(key)) index.set(key, []);
        index.get(key)?.push(item);
      }
    indexes.set(items, index);
    return index;
  };
  return <One extends Item>(items: readonly One[], key: string): readonly One[] =>
    ((indexes.get(items) ?? indexOf(items)).get(key) ?? []) as One[];
}

/** Returns the services on a server, in plan order. */
export const servicesOn = indexBy(({ server }: Pick<PlannedService, "server">) => server);

/** Returns the services, servers or other items that have a name. In a valid plan, there is usually at most one. */
export const allNamed = indexBy(({ name }: { readonly name: string }) => name);

const quorumsWith = indexBy(({ members }: PlannedQuorum) => members.map(({ name }) => name));

/** Returns the quorum of which a service is a member. */
export function quorumWith(quorums: readonly PlannedQuorum[], service: string): PlannedQuorum | undefined {
  return quorumsWith(quorums, service)[0];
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
