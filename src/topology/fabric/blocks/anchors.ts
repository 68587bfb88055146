import { common, peer } from "@hyperledger/fabric-protos";
import { configOf } from "./block.js";
import { admins, configValue } from "./group.js";
import { mspIdOf } from "./msp.js";
import { type Anchor, anchorsOf } from "./read.js";
import { configUpdate } from "./update.js";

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
  const { channel, config } = configOf(configBlock);
  const present = config.getChannelGroup() ?? new common.ConfigGroup();
  const desired = present.cloneMessage();
  const organizations = desired.getGroupsMap().get("Application")?.getGroupsMap().values() ?? [];
  const organization = [...organizations].find(
    (group) => mspIdOf(group.getValuesMap().get("MSP")?.getValue_asU8() ?? new Uint8Array()) === mspId,
  );
  if (!organization) throw new Error(`${mspId} is not an organisation of channel ${channel}`);
  if (sameAnchors(anchorsOf(organization), anchors)) return undefined;

  const modPolicy = organization.getValuesMap().get(key)?.getModPolicy() ?? admins;
  organization.getValuesMap().set(key, configValue(anchorPeers(anchors), modPolicy));
  return configUpdate(channel, present, desired);
}

function anchorPeers(anchors: readonly Anchor[]): peer.AnchorPeers {
  const list = new peer.AnchorPeers();
  for (const { host, port } of anchors) {
    const anchor = new peer.AnchorPeer();
    anchor.setHost(host);
    anchor.setPort(port);
    list.addAnchorPeers(anchor);
  }
  return list;
}

function sameAnchors(a: readonly Anchor[], b: readonly Anchor[]): boolean {
  const words = (anchors: readonly Anchor[]) => anchors.map(({ host, port }) => `${host}:${port}`).sort();
  return JSON.stringify(words(a)) === JSON.stringify(words(b));
}
