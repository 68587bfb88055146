/** Describes a channel's configuration, its updates and its chaincode definitions. */
import { common, type msp, peer } from "@hyperledger/fabric-protos";
import { byName } from "../../../config/order.js";
import type { Details } from "../../ledger.js";
import { type ConfigBlock, configOf } from "../blocks/block.js";
import { configDiff, isFullyDecoded, policyEntry, shown } from "../blocks/changes/config-diff.js";
import { children, group } from "../blocks/group.js";
import { missingProof, signaturesIn, signedUpdateIn } from "../blocks/history.js";
import { create } from "../blocks/message.js";
import { groupsIn } from "../blocks/partners.js";
import { commonName } from "../blocks/policy/identity.js";
import { expandedSize, readSignatureEnvelope } from "../blocks/policy/policies.js";
import { formatPolicy } from "../blocks/policy/satisfied.js";
import { anchorsOf, readChannelConfig } from "../blocks/read.js";
import { decode } from "../blocks/wire.js";
import { collectionsIn, contentOf, type Definition } from "../definition.js";
import { readDefinition } from "../definition-message.js";

/** One organisation alone can inflate each of these. In use, a certificate has 1 kB, and a collection 200 bytes. */
const limits = {
  certificateBytes: 16 * 1024,
  definitionBytes: 16 * 1024,
  configBytes: 16 * 1024 ** 2,
  signatures: 200,
};

/** Returns `NAME (MSP ID)`, as the identity states them. A name that could imitate an MSP ID is quoted. */
export function identityText(identity: msp.SerializedIdentity): string {
  const name = commonName(identity.getIdBytes_asU8().subarray(0, limits.certificateBytes));
  const plain = /^[\w@. -]+$/;
  return identity.getMspid() && `${shown(name, plain)} (${shown(identity.getMspid(), plain)})`;
}

/** @throws Error if the block is too large, or is not a configuration block */
function limitedConfigOf(block: Uint8Array): ConfigBlock {
  if (block.length > limits.configBytes)
    throw new Error(
      `a configuration block has ${block.length} bytes; at most ${limits.configBytes} are decoded`,
    );
  return configOf(block);
}

/**
 * Returns the changes and signers of a configuration block. A signer is verified only if the block is the result of the
 * signed update, and the signature and certificate are valid in the previous configuration.
 * @param previous the preceding configuration block; undefined for block 0 @throws Error
 */
export function describeUpdate(block: Uint8Array, previous: Uint8Array | undefined): Details {
  const after = limitedConfigOf(block);
  if (!previous) return { changes: configDiff(group({}), after.root) };
  const before = limitedConfigOf(previous);
  if (after.config.getSequence() !== before.config.getSequence() + 1)
    throw new Error(`the configuration does not follow that of block ${before.number}`);
  const envelope = signedUpdateIn(after);
  const signatures = envelope.getSignaturesList();
  const problem =
    signatures.length > limits.signatures
      ? `it has ${signatures.length} signatures, of which ${limits.signatures} are listed`
      : missingProof(before, after, before.root);
  const verdict = (signature: common.ConfigSignature) => {
    if (problem) return "NOT VERIFIED";
    const single = create(common.ConfigUpdateEnvelope, {
      configUpdate: envelope.getConfigUpdate_asU8(),
      signaturesList: [signature],
    });
    const [found] = signaturesIn(single, before.root);
    if (!found || found.problem)
      return `NOT VERIFIED: ${found?.problem ?? "wrong signature, or unknown MSP"}`;
    return `verified (${found.principals.includes(`${found.identity.mspId}.admin`) ? "admin" : "not an admin"})`;
  };
  return {
    previousConfigBlock: before.number,
    ...(problem && { problem: `the block cannot be verified: ${problem}` }),
    signers: signatures
      .slice(0, limits.signatures)
      .map((one) => ({ signature: verdict(one), signer: claimedSigner(one) })),
    changes: configDiff(before.root, after.root),
  };
}

function claimedSigner(signature: common.ConfigSignature): string {
  try {
    return identityText(
      decode.identity(decode.signatureHeader(signature.getSignatureHeader_asU8()).getCreator_asU8()),
    );
  } catch {
    return "malformed";
  }
}

/** Returns a channel's members, chaincodes and policies. @throws Error */
export function describeChannel(
  configBlock: Uint8Array,
  committed: ReadonlyMap<string, Definition>,
): Details {
  const { number, root } = limitedConfigOf(configBlock);
  const { ordering } = readChannelConfig(configBlock);
  const policiesIn = (at: common.ConfigGroup, path: string): Details[] => [
    ...[...at.getPoliciesMap().entries()].map(([name, one]) => ({
      path: `${path}/${shown(name)}`,
      rule: policyEntry(one.getPolicy() ?? new common.Policy()),
    })),
    ...children(at).flatMap(([name, child]) => policiesIn(child, `${path}/${shown(name)}`)),
  ];
  return {
    configBlock: number,
    consensus: ordering.type,
    orderers: ordering.endpoints,
    batch: ordering.batch,
    members: groupsIn(root).map(({ mspId, section, group: own }) => ({
      msp: mspId,
      role: section === "Orderer" ? "ordering" : "application",
      anchorPeers: anchorsOf(own).map(({ host, port }) => `${host}:${port}`),
    })),
    chaincodes: [...committed]
      .sort(([a], [b]) => byName(a, b))
      .map(([name, one]) => describeDefinition(name, one)),
    policies: policiesIn(root, "/Channel"),
  };
}

function describeDefinition(name: string, definition: Definition) {
  const { version, policy, init } = contentOf(definition);
  const collections = collectionsIn(definition).map((one) => `${one.name}: ${formatPolicy(one.policy)}`);
  return { name, version, sequence: definition.sequence, policy, initRequired: init, collections };
}

/** Decodes an approval or a commit. Returns undefined for any other call, and if Fabric might read other values. */
export function describeLifecycleCall(name: string, argument: Uint8Array) {
  const isDefinition = name === "ApproveChaincodeDefinitionForMyOrg" || name === "CommitChaincodeDefinition";
  if (!isDefinition || argument.length > limits.definitionBytes) return undefined;
  try {
    // A commit has the same fields, except for the package.
    const given = peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs.deserializeBinary(argument);
    const policy = given.getValidationParameter_asU8();
    const endorsement = peer.ApplicationPolicy.deserializeBinary(policy);
    if (!isFullyDecoded(argument, given) || !isFullyDecoded(policy, endorsement)) return undefined;
    const policies = (given.getCollections()?.getConfigList() ?? [])
      .map((one) => one.getStaticCollectionConfig())
      .flatMap((one) => [one?.getMemberOrgsPolicy(), one?.getEndorsementPolicy()]);
    const trees = [endorsement, ...policies]
      .flatMap((one) => one?.getSignaturePolicy() ?? [])
      .map((one) => readSignatureEnvelope(one));
    if (expandedSize({ outOf: 0, of: trees }) > 4 * limits.definitionBytes) return undefined;
    return {
      ...describeDefinition(given.getName(), readDefinition(given)),
      package: given.getSource()?.getLocalPackage()?.getPackageId(),
    };
  } catch {
    return undefined;
  }
}
