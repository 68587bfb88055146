/** Decides which paths between the nodes of channels are tested, and what a broken one implies for the others. */

import type { Channel } from "../../plan/model/channel.js";

/** The nodes to which a node cannot open a working connection, by node. */
export type Unreached = ReadonlyMap<string, readonly string[]>;

/** A node, with the `host:port` at which another one reaches it. */
export interface Neighbour {
  readonly name: string;
  readonly endpoint: string;
}

/**
 * Returns the nodes to which a node forwards proposals, beginning with its successor in a ring. If each node reaches its
 * successor, connections work into and out of every node and every server, so the other pairs need no test.
 */
export function neighboursOf(channels: readonly Channel[], node: string): Neighbour[] {
  const neighbours = new Map<string, string>();
  for (const { nodes, usesDiscovery } of channels) {
    const own = nodes.find(({ name }) => name === node);
    if (!own || !usesDiscovery) continue;
    for (const { name, principals, endpoints } of nodes) {
      if (name === node || !endpoints) continue;
      neighbours.set(name, principals[0] === own.principals[0] ? endpoints.internal : endpoints.external);
    }
  }
  const names = [...neighbours.keys()].sort();
  const ring = [...names.filter((name) => name > node), ...names.filter((name) => name < node)];
  return ring.map((name) => ({ name, endpoint: neighbours.get(name) ?? "" }));
}

/**
 * Checks whether one node counts as reaching another. A node with a broken path has tested all its paths, and the nodes
 * that it does reach are assumed to be on its side of the fault.
 */
export function isReached(from: string, to: string, unreached: Unreached = new Map()): boolean {
  return [...unreached.values()].every((names) => names.includes(from) || !names.includes(to));
}
