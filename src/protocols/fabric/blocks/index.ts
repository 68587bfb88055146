export { isSatisfied, type Signer } from "../../policy.js";
export { anchorUpdate } from "./anchors.js";
export type { Batch } from "./batch.js";
export { configOf, hasValidDataHash, lastConfigIn, readBlock } from "./block.js";
export type { Scope } from "./changes/merge.js";
export { type ChannelChange, nextChange, planChanges } from "./changes/next-change.js";
export { configUpdate } from "./changes/update.js";
export { withoutOrderer } from "./changes/without-orderer.js";
export { channelRoot, type FabricVersion, type Genesis, type PolicyOverrides } from "./channel-groups.js";
export { type ConsensusContent, consensusPart } from "./consensus.js";
export type { Consenter } from "./consenter.js";
export { channelCreation } from "./creation.js";
export { genesisBlock } from "./genesis.js";
export { group } from "./group.js";
export { verifySuccessor } from "./history.js";
export { consensusTypeIn, consentersOf, membershipIn, setConsensusType } from "./membership.js";
export { type ClientCas, mspsOf, type PublicOrganization } from "./msp.js";
export { authorizeUpdate } from "./policy/authorize.js";
export {
  commonName,
  crlsSignedBy,
  type Identity,
  serialsInCrl,
  unknownCertificate,
  unknownKey,
} from "./policy/identity.js";
export {
  parseImplicitMeta,
  parseSignaturePolicy,
  type SignatureTree,
} from "./policy/policy-text.js";
export {
  minimalSigners,
  signerInRole,
} from "./policy/satisfied.js";
export {
  configSignature,
  creatorOf,
  ordererEnvelope,
  type SigningIdentity,
  signContent,
  signedUpdate,
  updateEnvelope,
} from "./policy/signature.js";
export { policyAt, signersOf } from "./policy/signers.js";
export { crlLimits } from "./policy/x509.js";
export { type Anchor, type ChannelConfig, readChannelConfig } from "./read.js";
export { changedSettings, consenterSetting, type Settings, settingsOf, withoutImplied } from "./settings.js";
export {
  type ChaincodeCall,
  endorsementsIn,
  type Proposal,
  proposalOf,
  transactionOf,
  unexpectedLifecycleWrites,
  writtenBy,
} from "./transaction.js";
