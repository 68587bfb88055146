import { type common, peer } from "@hyperledger/fabric-protos";
import { configOf } from "./block.js";
import { configUpdate } from "./changes/update.js";
import { admins, bytesOf, configValue } from "./group.js";
import { create } from "./message.js";
import { mspIdOf } from "./msp.js";
import { type Anchor, anchorsOf } from "./read.js";

const key = "AnchorPeers";

/**
 * Returns the update that sets an organisation's anchor peers, or undefined if it already has them (in any order).
 * @throws Error when the organisation is not in the channel.
 */
export function anchorUpdate(
  configBlock: Uint8Array,
  mspId: string,
  anchors: readonly Anchor[],
): common.ConfigUpdate | undefined {
  const { channel, root: present } = configOf(configBlock);
  const desired = present.cloneMessage();
  const organizations = desired.getGroupsMap().get("Application")?.getGroupsMap().values() ?? [];
  const organization = [...organizations].find((group) => mspIdOf(bytesOf(group, "MSP")) === mspId);
  if (!organization) throw new Error(`${mspId} is not an organisation of channel ${channel}`);
  if (sameAnchors(anchorsOf(organization), anchors)) return undefined;

  const modPolicy = organization.getValuesMap().get(key)?.getModPolicy() ?? admins;
  const anchorPeersList = anchors.map(({ host, port }) => create(peer.AnchorPeer, { host, port }));
  organization.getValuesMap().set(key, configValue(create(peer.AnchorPeers, { anchorPeersList }), modPolicy));
  return configUpdate(channel, present, desired);
}

function sameAnchors(a: readonly Anchor[], b: readonly Anchor[]): boolean {
  const words = (anchors: readonly Anchor[]) => anchors.map(({ host, port }) => `${host}:${port}`).sort();
  return JSON.stringify(words(a)) === JSON.stringify(words(b));
}
