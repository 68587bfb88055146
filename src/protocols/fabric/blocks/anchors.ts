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
  if (!organizationIn(present, mspId))
    throw new Error(`${mspId} is not an organisation of channel ${channel}`);
  const desired = withAnchors(present, mspId, () => anchors);
  return desired && configUpdate(channel, present, desired);
}

/** Returns a copy of a configuration with an organisation's anchor peers edited. Undefined if that changes nothing, or if it is no member. */
export function withAnchors(
  present: common.ConfigGroup,
  mspId: string,
  edit: (anchors: readonly Anchor[]) => readonly Anchor[],
): common.ConfigGroup | undefined {
  const desired = present.cloneMessage();
  const organization = organizationIn(desired, mspId);
  if (!organization) return undefined;
  const anchors = edit(anchorsOf(organization));
  if (sameAnchors(anchorsOf(organization), anchors)) return undefined;

  const modPolicy = organization.getValuesMap().get(key)?.getModPolicy() ?? admins;
  const anchorPeersList = anchors.map(({ host, port }) => create(peer.AnchorPeer, { host, port }));
  organization.getValuesMap().set(key, configValue(create(peer.AnchorPeers, { anchorPeersList }), modPolicy));
  return desired;
}

function organizationIn(root: common.ConfigGroup, mspId: string): common.ConfigGroup | undefined {
  const organizations = root.getGroupsMap().get("Application")?.getGroupsMap().values() ?? [];
  return [...organizations].find((group) => mspIdOf(bytesOf(group, "MSP")) === mspId);
}

function sameAnchors(a: readonly Anchor[], b: readonly Anchor[]): boolean {
  const words = (anchors: readonly Anchor[]) => anchors.map(({ host, port }) => `${host}:${port}`).sort();
  return JSON.stringify(words(a)) === JSON.stringify(words(b));
}
