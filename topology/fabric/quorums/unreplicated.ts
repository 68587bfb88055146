import type { FabricPlan } from "../types.js";

/**
 * What a peer could not fetch again after losing its volume: blocks come from an orderer, private data only from another peer
 * of the collection.
 * @param running names of the nodes that are up
 */
export function unreplicatedData(
  { channels, organizations, ordering }: FabricPlan,
  peer: string,
  running: readonly string[],
): string[] {
  const ordered = Object.keys(ordering.endpoints).some((name) => running.includes(name));
  return channels
    .filter(({ peers }) => peers.includes(peer))
    .flatMap((channel) => {
      const holds = (node: string, policy: unknown) =>
        organizations.some(
          ({ mspId, peers }) => peers.includes(node) && String(policy).includes(`'${mspId}.`),
        );
      const others = channel.peers.filter((name) => name !== peer && running.includes(name));
      const collections = channel.chaincodes.flatMap(({ name, collections }) =>
        collections
          .filter(({ policy }) => holds(peer, policy) && !others.some((other) => holds(other, policy)))
          .map((collection) => `private data collection ${collection.name} of ${name}`),
      );
      return [...(ordered ? [] : [`blocks of channel ${channel.name}`]), ...collections];
    });
}
