export { anchorUpdate } from "./anchors.js";
export { authorizeUpdate } from "./authorize.js";
export type { Batch } from "./batch.js";
export type { BftConsenter, BftOptions } from "./bft.js";
export { type BlockIdentity, configOf, hasValidDataHash, lastConfigIn, readBlock } from "./block.js";
export { type Agreement, consortiumName, type FabricVersion, type Ordering } from "./channel-groups.js";
export { type ConsensusContent, consensusPart } from "./consensus.js";
export type { Consenter } from "./consenter.js";
export { type ChannelCreation, channelCreation } from "./creation.js";
export type { Origin } from "./envelope.js";
export { channelRoot, type Genesis, type GenesisOrigin, genesisBlock } from "./genesis.js";
export { group } from "./group.js";
export { verifySuccessor } from "./history.js";
export { commonName, crlsSignedBy, type Identity, unknownCertificate, unknownKey } from "./identity.js";
export { consensusTypeIn, consentersOf, membershipIn, setConsensusType } from "./membership.js";
export type { Scope } from "./merge.js";
export { mspsOf, type PublicOrganization } from "./msp.js";
export { type ChannelChange, nextChange, organizationGroups, planChanges } from "./next-change.js";
export {
  parseSignaturePolicy,
  type Rule,
  readCounted,
  type SignatureGate,
  type SignatureTree,
} from "./policy-text.js";
export { type Anchor, type ChannelConfig, type ChannelOrganization, readChannelConfig } from "./read.js";
export {
  implicitGate,
  isSatisfied,
  minimalSigners,
  policyInWords,
  type Signer,
  signerInRole,
} from "./satisfied.js";
export { changedSettings, consenterSetting, type Settings, settingsOf, withoutImplied } from "./settings.js";
export {
  configSignature,
  creatorOf,
  type SigningIdentity,
  signed,
  signedEnvelope,
  signedUpdate,
  updateEnvelope,
} from "./signature.js";
export { policyAt, signersOf } from "./signers.js";
export {
  type ChaincodeCall,
  foreignEndorsement,
  type Proposal,
  proposalOf,
  transactionOf,
} from "./transaction.js";
export { configUpdate } from "./update.js";
export { withoutOrderer } from "./without-orderer.js";
