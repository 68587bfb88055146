import { seal } from "../../../../src/protocols/exchange.js";
import {
  type Genesis,
  genesisBlock,
  type PublicOrganization,
} from "../../../../src/protocols/fabric/blocks/index.js";
import { mspConfig, readMsp } from "../../../../src/protocols/fabric/blocks/msp.js";
import {
  bundleFieldsOf,
  bundleKind,
  invitationKind,
  partnerOf,
  readBundle,
} from "../../../../src/topology/fabric/plan/bundle.js";
import { origin } from "./network.js";

/** Returns the text of an organisation's bundle with these changes. Its peer is `peer0.partner.example` at 192.0.2.7. */
export function bundleText(organization: PublicOrganization, changes: object = {}, now = new Date()): string {
  const peers = ["peer0.partner.example:7051"];
  const nodes = { anchors: peers, peers, orderers: [], hosts: { "peer0.partner.example": "192.0.2.7" } };
  const fields = bundleFieldsOf(readMsp(mspConfig(organization).serializeBinary()));
  return JSON.stringify(seal(bundleKind, { name: "Partner", ...fields, ...nodes, ...changes }, now));
}

/** Returns an organisation as a partner, through its bundle. */
export const asPartner = (organization: PublicOrganization, now = new Date()) =>
  partnerOf("Partner", readBundle(bundleText(organization, {}, now)));

/** Returns the text of an invitation to a channel that was created as `first`, and is now `latest`. */
export function invitationText(first: Genesis, latest = first, changes: object = {}): string {
  const [genesis, config] = [first, latest].map((one) =>
    Buffer.from(genesisBlock(one, origin)).toString("base64"),
  );
  const content = {
    genesisBlock: genesis,
    configBlock: config,
    height: 1,
    peers: {},
    hosts: {},
    chaincodes: {},
  };
  return JSON.stringify(seal(invitationKind, { ...content, ...changes }, new Date()));
}
