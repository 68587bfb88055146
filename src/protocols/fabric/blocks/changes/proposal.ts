/** Channel updates that owners exchange, in the format of `peer channel signconfigtx`. Their content is untrusted. */
import { common } from "@hyperledger/fabric-protos";
import { InvalidFileError } from "../../../exchange.js";
import { sha256 } from "../../../formats/sha256.js";
import { isSatisfied, principalsOf } from "../../../policy.js";
import { configEnvelope } from "../envelope.js";
import { applyUpdate, signaturesIn, withUnknownPolicies } from "../history.js";
import { mspsOf } from "../msp.js";
import { formatPolicy } from "../policy/satisfied.js";
import { signersOf } from "../policy/signers.js";
import { isFullyDecoded, type NestedMaps } from "./config-diff.js";

/** A channel update with the signatures that were collected so far. */
export interface UpdateProposal {
  /** The SHA-256 of the update, in hex. Signatures do not change it. */
  readonly digest: string;
  /** The start of the digest, for file names. It is too short to identify what was reviewed. */
  readonly id: string;
  readonly channel: string;
  readonly update: common.ConfigUpdate;
  /** The update's original bytes, which the signatures cover, and the signatures. */
  readonly envelope: common.ConfigUpdateEnvelope;
}

/** Returns the proposal for a signed update. */
export function updateProposal(envelope: common.ConfigUpdateEnvelope): UpdateProposal {
  const bytes = envelope.getConfigUpdate_asU8();
  const update = common.ConfigUpdate.deserializeBinary(bytes);
  const digest = sha256(bytes);
  return { digest, id: digest.slice(0, 16), channel: update.getChannelId(), update, envelope };
}

/** Returns the content of a proposal's file. */
export function proposalBytes({ channel, envelope }: UpdateProposal, timestamp: Date): Uint8Array {
  return configEnvelope("CONFIG_UPDATE", channel, { timestamp }, envelope).serializeBinary();
}

/** Field 2 of a group is a map entry, whose field 2 is a group. */
const groupFields: NestedMaps = {
  get 2() {
    return { 2: groupFields };
  },
};

/** Parses a proposal's file. @throws InvalidFileError */
export function readProposal(bytes: Uint8Array): UpdateProposal {
  let [header, proposal]: [common.ChannelHeader?, UpdateProposal?] = [];
  try {
    const payload = common.Payload.deserializeBinary(
      common.Envelope.deserializeBinary(bytes).getPayload_asU8(),
    );
    header = common.ChannelHeader.deserializeBinary(
      payload.getHeader()?.getChannelHeader_asU8() ?? Buffer.of(),
    );
    proposal = updateProposal(common.ConfigUpdateEnvelope.deserializeBinary(payload.getData_asU8()));
  } catch {}
  if (header?.getType() !== common.HeaderType.CONFIG_UPDATE || !proposal?.update.hasWriteSet())
    throw new InvalidFileError("the file is truncated, or is not a channel update");
  if (header.getChannelId() !== proposal.channel)
    throw new InvalidFileError("the update is for another channel than its header");
  // Fabric merges a repeated field, but this decoder keeps only the last one, which could hide a change.
  if (
    !isFullyDecoded(proposal.envelope.getConfigUpdate_asU8(), proposal.update, {
      2: groupFields,
      3: groupFields,
    })
  )
    throw new InvalidFileError("the update has repeated or unknown fields, so its effect cannot be shown");
  if (proposal.update.getIsolatedDataMap().getLength() > 0)
    throw new InvalidFileError("the update has isolated data, which is not part of a channel configuration");
  return proposal;
}

/** A proposal, evaluated against a channel's current configuration. */
export interface ProposalReview {
  /** The configuration after the update. */
  readonly to: common.ConfigGroup;
  /** The MSP IDs of the admins whose signatures are valid. */
  readonly signed: readonly string[];
  /** The number of other signatures. */
  readonly ignored: number;
  /** The policies that the signatures do not satisfy yet, e.g. `/Channel/Orderer/Admins: 1 of (OrdererMSP.admin)`. */
  readonly unmet: readonly string[];
  /** The MSP IDs that these policies name, and that have not signed. */
  readonly missing: readonly string[];
  /** Whether the orderers may accept it. It can be set despite `unmet`, if a policy cannot be evaluated here. */
  readonly maySuffice: boolean;
}

/** Evaluates a proposal. Returns undefined if it is stale: it was applied, or the elements that it reads have changed. */
export function reviewProposal(
  { update, envelope }: UpdateProposal,
  root: common.ConfigGroup,
): ProposalReview | undefined {
  const to = applyUpdate(root, update);
  if (!to) return undefined;
  const signers = signaturesIn(envelope, root);
  const signed = signers
    .filter(({ identity, principals }) => principals.includes(`${identity.mspId}.admin`))
    .map(({ identity }) => identity.mspId);
  const unmet = Object.entries(signersOf(update, root)).filter(([, policy]) => !isSatisfied(policy, signers));
  const named = unmet.flatMap(([, policy]) => principalsOf(policy));
  return {
    to,
    maySuffice: unmet.every(([, policy]) => isSatisfied(policy, withUnknownPolicies(signers))),
    signed: [...new Set(signed)],
    ignored: envelope.getSignaturesList().length - signed.length,
    unmet: unmet.map(([path, policy]) => `${path}: ${formatPolicy(policy)}`.replace(/[^ -~]/g, "?")),
    missing: [...mspsOf(root).keys()].filter(
      (mspId) => !signed.includes(mspId) && named.some((one) => one.replace(/\.[^.]*$/, "") === mspId),
    ),
  };
}
