import type { HeightsByService } from "../../heights.js";
import type { FabricPlan } from "../types.js";

/** Blocks by which a node may lag and still count as up to date. Heights are not read at the same instant. */
const toleratedLag = 2;

/**
 * Returns the data that a peer could not recover after losing its volume. Blocks come from an orderer, private data
 * only from another peer of the collection.
 * @param running heights of the nodes that are up
 */
export function unreplicatedData(
  { channels, organizations, ordering }: FabricPlan,
  peer: string,
  running: HeightsByService,
): string[] {
  const ordered = Object.keys(ordering.endpoints).some((name) => name in running);
  return channels
    .filter(({ peers }) => peers.includes(peer))
    .flatMap((channel) => {
      const holds = (node: string, policy: string) =>
        organizations.some(({ mspId, peers }) => peers.includes(node) && policy.includes(`'${mspId}.`));
      const heightOf = (node: string) => running[node]?.[channel.name] ?? Number.NEGATIVE_INFINITY;
      const newest = Math.max(0, ...Object.keys(running).map(heightOf));
      const others = channel.peers.filter((name) => name !== peer && heightOf(name) + toleratedLag >= newest);
      const collections = channel.chaincodes.flatMap(({ name, collections }) =>
        collections
          .filter(({ policy }) => holds(peer, policy) && !others.some((other) => holds(other, policy)))
          .map((collection) => `private data collection ${collection.name} of ${name}`),
      );
      return [...(ordered ? [] : [`blocks of channel ${channel.name}`]), ...collections];
    });
}
