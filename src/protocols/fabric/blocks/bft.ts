import { common, msp, orderer } from "@hyperledger/fabric-protos";
import type { BftOrderingSettings } from "../../../config/fabric/ordering.js";
import { goDuration } from "../../formats/go-duration.js";
import { bftQuorum } from "../quorum-size.js";
import type { Batch } from "./batch.js";
import type { Consenter } from "./consenter.js";
import type { GroupContent } from "./group.js";
import { create, encode } from "./message.js";
import { pemBytes } from "./msp.js";
import { signaturePolicy } from "./policy/policies.js";

/** A BFT consenter in a channel configuration. */
export interface BftConsenter extends Consenter {
  /** Unique consenter id in the channel, starting at 1. */
  readonly id: number;
  readonly mspId: string;
  /** The consenter's enrollment certificate, PEM. A block is valid when a quorum of these identities has signed it. */
  readonly identity: string;
}

/** BFT options. Times are in milliseconds, sizes in messages. */
export type BftOptions = BftOrderingSettings["options"];

/** The consensus configuration of a BFT channel. */
export interface BftContent {
  readonly type: "BFT";
  readonly consenters: readonly BftConsenter[];
  readonly options: BftOptions;
}

/**
 * Returns the BFT part of a channel's orderer group. The consenters and the block validation policy must match:
 * orderers reject an update that changes only one of them, and peers reject blocks under the wrong policy.
 */
export function bftGroupContent({ consenters, options }: BftContent, batch: Batch): GroupContent {
  const type = create(orderer.ConsensusType, { type: "BFT", metadata: metadata(options, batch) });
  const mapping = consenters.map(({ id, host, port, mspId, identity, certificate }) =>
    create(common.Consenter, {
      id,
      host,
      port,
      mspId,
      identity: pemBytes(identity, `identity of consenter ${id}`),
      clientTlsCert: Buffer.from(certificate),
      serverTlsCert: Buffer.from(certificate),
    }),
  );
  return {
    values: { Orderers: create(common.Orderers, { consenterMappingList: mapping }), ConsensusType: type },
    policies: { BlockValidation: signedByQuorum(mapping) },
  };
}

/** Returns the block validation policy: a quorum of these identities must sign (Fabric, common/policies/bft.go). */
export function signedByQuorum(consenters: readonly common.Consenter[]): common.Policy {
  const identitiesList = consenters.map((one) =>
    create(msp.MSPPrincipal, {
      principalClassification: msp.MSPPrincipal.Classification.IDENTITY,
      principal: encode(msp.SerializedIdentity, { mspid: one.getMspId(), idBytes: one.getIdentity_asU8() }),
    }),
  );
  const rulesList = consenters.map((_, signedBy) => create(common.SignaturePolicy, { signedBy }));
  const nOutOf = create(common.SignaturePolicy.NOutOf, { n: bftQuorum(consenters.length), rulesList });
  const rule = create(common.SignaturePolicy, { nOutOf });
  return signaturePolicy(create(common.SignaturePolicyEnvelope, { identitiesList, rule }));
}

/**
 * Builds the SmartBFT options. BFT orderers ignore the channel's batch settings and cut blocks by these options, so the
 * batch settings are copied here. Leader rotation stays off because Fabric rejects it.
 */
function metadata(options: BftOptions, batch: Batch): Uint8Array {
  return encode(orderer.smartbft.Options, {
    requestBatchMaxCount: batch.maxMessageCount,
    requestBatchMaxBytes: batch.absoluteMaxBytes,
    requestBatchMaxInterval: goDuration(batch.timeoutMs),
    incomingMessageBufferSize: options.incomingMessageBufferSize,
    requestPoolSize: options.requestPoolSize,
    requestForwardTimeout: goDuration(options.requestForwardTimeout),
    requestComplainTimeout: goDuration(options.requestComplainTimeout),
    requestAutoRemoveTimeout: goDuration(options.requestAutoRemoveTimeout),
    viewChangeResendInterval: goDuration(options.viewChangeResendInterval),
    viewChangeTimeout: goDuration(options.viewChangeTimeout),
    leaderHeartbeatTimeout: goDuration(options.leaderHeartbeatTimeout),
    leaderHeartbeatCount: options.leaderHeartbeatCount,
    collectTimeout: goDuration(options.collectTimeout),
  });
}
