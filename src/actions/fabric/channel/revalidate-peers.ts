/**
 * Peers keep gossiping the channel state of a removed peer. A peer that restarts after that peer's revocation drops the
 * rest of each snapshot at its entry, and finds no other endorser until the next block. A user's key that has joined the
 * gossip as a peer would keep getting new blocks, because no local CRL lists it. Peers delete such an entry only when
 * anchor peers change (Fabric, gossip/gossip/channel/channel.go and gossip/service/eventer.go).
 */

import { withAnchors } from "../../../protocols/fabric/blocks/anchors.js";
import { configOf } from "../../../protocols/fabric/blocks/index.js";
import type { Anchor } from "../../../protocols/fabric/blocks/read.js";
import type { ChannelOrderers } from "./channel-orderers.js";

const repeatFirst = (anchors: readonly Anchor[]) => [...anchors.slice(0, 1), ...anchors];

const distinct = (anchors: readonly Anchor[]) => [
  ...new Map(anchors.map((one) => [`${one.host}:${one.port}`, one])).values(),
];

/**
 * Makes a channel's peers validate each other again, by listing an anchor peer of this organisation twice for one block.
 * The channel must have the CRL already. Does nothing if the organisation has no anchor peer in it.
 */
export async function revalidatePeers(orderers: ChannelOrderers, mspId: string): Promise<void> {
  for (const edit of [repeatFirst, distinct]) {
    const { config, root } = configOf(await orderers.configBlock());
    const to = withAnchors(root, mspId, edit);
    if (to) await orderers.change(config, { what: "the peers validate each other again", to });
  }
}
