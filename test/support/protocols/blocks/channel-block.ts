import { common, peer } from "@hyperledger/fabric-protos";
import { applicationGroup } from "../../../../src/protocols/fabric/blocks/channel-groups.js";
import { configEnvelope } from "../../../../src/protocols/fabric/blocks/envelope.js";
import { group } from "../../../../src/protocols/fabric/blocks/group.js";
import { type Anchor, genesisBlock } from "../../../../src/protocols/fabric/blocks/index.js";
import { mspConfig } from "../../../../src/protocols/fabric/blocks/msp.js";
import { peerOrganizationPolicies } from "../../../../src/protocols/fabric/blocks/policy/policies.js";
import { genesis, organization, origin } from "./network.js";

/** Builds an application channel configuration with the given anchor peers, as orderers do on channel creation. */
export function channelConfig(anchors: Readonly<Record<string, readonly Anchor[]>>): common.Config {
  const members = Object.entries(anchors).map(([mspId, list]) => {
    const peers = new peer.AnchorPeers();
    for (const { host, port } of list) {
      const anchor = new peer.AnchorPeer();
      anchor.setHost(host);
      anchor.setPort(port);
      peers.addAnchorPeers(anchor);
    }
    const values = {
      MSP: mspConfig(organization(mspId)),
      ...(list.length > 0 ? { AnchorPeers: peers } : {}),
    };
    const created = group({ values, policies: peerOrganizationPolicies(mspId) });
    // Simulates an earlier change, so that not all versions are 0.
    if (list.length > 0) created.setVersion(1);
    return [mspId, created] as const;
  });
  const application = applicationGroup("2.5", Object.fromEntries(members));
  application.setVersion(1);
  const config = new common.Config();
  config.setSequence(3);
  config.setChannelGroup(group({ groups: { Application: application } }));
  return config;
}

/** Wraps a configuration as block 7 of `mychannel`. */
export function channelBlock(config: common.Config): Uint8Array {
  const block = common.Block.deserializeBinary(genesisBlock(genesis, origin));
  const content = new common.ConfigEnvelope();
  content.setConfig(config);
  const data = new common.BlockData();
  data.addData(configEnvelope("CONFIG", "mychannel", origin, content).serializeBinary());
  block.setData(data);
  block.getHeader()?.setNumber(7);
  return block.serializeBinary();
}
