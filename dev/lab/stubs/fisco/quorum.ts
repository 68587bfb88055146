/** The registered nodes of a group: node id to weight. An observer has weight 0. In 2.x, every sealer has weight 1. */
export type Members = ReadonlyMap<string, number>;

/** Returns the sorted ids of the sealers. A node's index is its position in this list. */
export function sealersOf(members: Members): string[] {
  return [...members.keys()].filter((id) => members.get(id) !== 0).sort();
}

/** Returns the ids of the observers, in order of registration. */
export function observersOf(members: Members): string[] {
  return [...members.keys()].filter((id) => members.get(id) === 0);
}

/** Sums the weights of some nodes, by default of all. */
export function weightOf(members: Members, ids: Iterable<string> = members.keys()): number {
  return [...ids].reduce((sum, id) => sum + (members.get(id) ?? 0), 0);
}

/** Returns the weight that may fail: `(total - 1) / 3`, rounded down. */
export function toleratedFailures(totalWeight: number): number {
  return Math.floor((totalWeight - 1) / 3);
}

/** Returns the weight of a quorum, `total - f`. With 2 sealers of equal weight, both are required. */
export function quorumSize(totalWeight: number): number {
  return totalWeight - toleratedFailures(totalWeight);
}

/** Checks whether these distinct nodes form a quorum. */
export function isQuorum(members: Members, ids: Iterable<string>): boolean {
  return weightOf(members, ids) >= quorumSize(weightOf(members));
}
