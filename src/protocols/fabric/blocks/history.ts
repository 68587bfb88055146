import { common } from "@hyperledger/fabric-protos";
import type { Map as Members } from "google-protobuf";
import { isSatisfied, type Signer } from "../../policy.js";
import { type ConfigBlock, configOf } from "./block.js";
import { bytesOf, type ConfigElement, capabilitiesIn, memberOf } from "./group.js";
import type { Message } from "./message.js";
import { mspsOf } from "./msp.js";
import { counterpart, groupsIn, type OrganizationGroup } from "./partners.js";
import { validateAll } from "./policy/authorize.js";
import { certificateRole, verifySignature } from "./policy/identity.js";
import { policyAt, signersOf, unknownPolicyOf } from "./policy/signers.js";
import { decode } from "./wire.js";

/**
 * Verifies a configuration block against its trusted predecessor, as a peer does (common/configtx/update.go). The block
 * must be the result of the update that it contains, and the update's signatures must satisfy the earlier
 * configuration's policies. An orderer can sign any block, but cannot forge these signatures.
 *
 * A partner can sign in ways that only Fabric can check. A block that changes nothing but partners' groups is therefore
 * accepted without proof. Later signatures are checked against the last proven version of these groups.
 * @param own the MSP IDs of the groups whose changes must always be proven
 * @param unproven the result for the preceding block
 * @returns the last proven version of each group that may be forged
 * @throws Error that names the block and the problem
 */
export function verifySuccessor(
  trusted: Uint8Array,
  block: Uint8Array,
  own: readonly string[],
  unproven: readonly OrganizationGroup[],
): readonly OrganizationGroup[] {
  const before = configOf(trusted);
  const after = configOf(block);
  const invalid = (why: string) => new Error(`configuration block ${after.number} is invalid: ${why}`);
  if (after.config.getSequence() !== before.config.getSequence() + 1)
    throw invalid(`it does not follow block ${before.number}`);
  const was = groupsIn(before.root);
  const is = groupsIn(after.root);
  if (!keepsOrganizations(was, is)) throw invalid("a group has a subgroup or another MSP ID");
  // Throws if a second group brings another version of an MSP.
  mspsOf(after.root);
  const proven = withGroups(
    before.root,
    unproven.filter((one) => counterpart(one, was)?.mspId === one.mspId),
  );
  // A group that was added since has a copy of the unproven MSP.
  for (const { mspId, group } of groupsIn(proven)) {
    const last = unproven.find((one) => one.mspId === mspId);
    if (last) group.getValuesMap().get("MSP")?.setValue(bytesOf(last.group, "MSP"));
  }
  const problem = missingProof(before, after, proven);
  if (problem === undefined) return unproven.filter(({ mspId }) => is.some((one) => one.mspId === mspId));
  const foreign = was.filter((one) => !own.includes(one.mspId) && counterpart(one, is));
  if (foreign.length === 0 || !isEqual(before.root, withGroups(after.root, foreign))) throw invalid(problem);
  const changed = foreign.filter((one) => !isEqual(one.group, counterpart(one, is)?.group));
  return [...unproven, ...changed.filter((one) => !counterpart(one, unproven))];
}

const isEqual = (one: Message, other: Message | undefined) =>
  other !== undefined && Buffer.from(one.serializeBinary()).equals(other.serializeBinary());

function withGroups(root: common.ConfigGroup, groups: readonly OrganizationGroup[]): common.ConfigGroup {
  const copy = root.cloneMessage();
  for (const { section, name, group } of groups)
    copy.getGroupsMap().get(section)?.getGroupsMap().set(name, group.cloneMessage());
  return copy;
}

/** Returns the update in a configuration block, with its signatures. @throws Error if it is malformed */
export const signedUpdateIn = ({ lastUpdate }: ConfigBlock): common.ConfigUpdateEnvelope =>
  decode.updateEnvelope(decode.payload(lastUpdate?.getPayload_asU8() ?? Buffer.of()).getData_asU8());

/**
 * Returns why a block is not the result of a sufficiently signed update, if it is not.
 * @param proven the configuration whose MSPs and policies count
 */
export function missingProof(
  before: ConfigBlock,
  after: ConfigBlock,
  proven: common.ConfigGroup,
): string | undefined {
  let [envelope, update]: [common.ConfigUpdateEnvelope?, common.ConfigUpdate?] = [];
  try {
    envelope = signedUpdateIn(after);
    update = decode.update(envelope.getConfigUpdate_asU8());
  } catch {
    return "its update cannot be decoded";
  }
  if (update.getChannelId() !== before.channel) return `it does not follow block ${before.number}`;
  const result = applyUpdate(before.root, update);
  if (!result) return otherConfiguration;
  if (!isEqual(result, after.root)) return "it is not the result of its update";
  const signers = withUnknownPolicies(signaturesIn(envelope, proven));
  const unmet = Object.keys(signersOf(update, before.root)).find(
    (path) => !isSatisfied(policyAt(proven, path), signers),
  );
  return unmet && `its signatures do not satisfy ${unmet}`;
}

/** Assumes that an organisation's admin satisfies those of its policies that cannot be evaluated here. */
export function withUnknownPolicies(signers: ReturnType<typeof signaturesIn>): Signer[] {
  return signers.map(({ identity: { mspId }, principals }) => ({
    principals: principals.includes(`${mspId}.admin`) ? [...principals, unknownPolicyOf(mspId)] : principals,
  }));
}

/** Checks the rules of Fabric without which one organisation's group could pass for another's (common/channelconfig). */
function keepsOrganizations(was: readonly OrganizationGroup[], is: readonly OrganizationGroup[]): boolean {
  return is.every(
    (one) => (counterpart(one, was) ?? one).mspId === one.mspId && one.group.getGroupsMap().getLength() === 0,
  );
}

/** Returns the distinct identities whose signatures of an update are correct, validated against a configuration. */
export function signaturesIn(envelope: common.ConfigUpdateEnvelope, root: common.ConfigGroup) {
  const msps = mspsOf(root);
  const capabilities = capabilitiesIn(root);
  const signed = envelope.getSignaturesList().flatMap((signature) => {
    try {
      const header = signature.getSignatureHeader_asU8();
      const creator = decode.identity(decode.signatureHeader(header).getCreator_asU8());
      const identity = {
        mspId: creator.getMspid(),
        certificate: Buffer.from(creator.getIdBytes_asU8()).toString(),
      };
      const content = Buffer.concat([header, envelope.getConfigUpdate_asU8()]);
      return verifySignature(
        { content, signature: signature.getSignature_asU8() },
        identity.certificate,
        msps.get(identity.mspId),
        capabilities,
      )
        ? [[`${identity.mspId} ${certificateRole(identity.certificate)}`, identity] as const]
        : [];
    } catch {
      return [];
    }
  });
  return validateAll(root, [...new Map(signed).values()]);
}

const otherConfiguration = "an update in the channel's history was signed for another configuration";

/** Returns a configuration after an update, or undefined if the update was computed for another configuration. */
export function applyUpdate(
  root: common.ConfigGroup,
  update: common.ConfigUpdate,
): common.ConfigGroup | undefined {
  const read = update.getReadSet();
  const write = update.getWriteSet() ?? new common.ConfigGroup();
  try {
    return !read || hasVersions(root, read) ? applyGroup(root, read, write) : undefined;
  } catch {
    return undefined;
  }
}

function hasVersions(present: common.ConfigGroup | undefined, read: common.ConfigGroup): boolean {
  const isCurrent = <T extends ConfigElement>(members: (group: common.ConfigGroup) => Members<string, T>) =>
    [...members(read).entries()].every(
      ([name, one]) => present && memberOf(members(present), name)?.getVersion() === one.getVersion(),
    );
  return (
    present?.getVersion() === read.getVersion() &&
    isCurrent((group) => group.getValuesMap()) &&
    isCurrent((group) => group.getPoliciesMap()) &&
    [...read.getGroupsMap().entries()].every(([name, one]) =>
      hasVersions(memberOf(present.getGroupsMap(), name), one),
    )
  );
}

/** Returns the element after an update. An element whose read and write versions are equal is unchanged. */
function applyElement<T extends ConfigElement>(present: T | undefined, read: T | undefined, write: T): T {
  if (!read || read.getVersion() === present?.getVersion()) {
    if (present && read?.getVersion() === write.getVersion()) return present;
    if (write.getVersion() === (present ? present.getVersion() + 1 : 0)) return write;
  }
  throw new Error(otherConfiguration);
}

function applyGroup(
  present: common.ConfigGroup | undefined,
  read: common.ConfigGroup | undefined,
  write: common.ConfigGroup,
): common.ConfigGroup {
  const result = applyElement(present, read, write).cloneMessage();
  const applyMembers = <T>(
    members: (group: common.ConfigGroup) => Members<string, T>,
    apply: (present: T | undefined, read: T | undefined, write: T) => T,
  ) => {
    for (const [name, written] of members(write).entries())
      if (memberOf(members(result), name))
        members(result).set(
          name,
          apply(memberOf(present && members(present), name), memberOf(read && members(read), name), written),
        );
  };
  applyMembers((group) => group.getValuesMap(), applyElement);
  applyMembers((group) => group.getPoliciesMap(), applyElement);
  applyMembers((group) => group.getGroupsMap(), applyGroup);
  return result;
}
