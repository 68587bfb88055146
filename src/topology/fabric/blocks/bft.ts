import { common, msp, orderer } from "@hyperledger/fabric-protos";
import { goDuration } from "../../go-duration.js";
import { bftQuorum } from "../ordering/quorum-size.js";
import type { Batch } from "./batch.js";
import type { Consenter } from "./consenter.js";
import type { GroupContent } from "./group.js";
import { pemBytes } from "./msp.js";
import { signaturePolicy } from "./policies.js";

/** A BFT consenter in a channel configuration. */
export interface BftConsenter extends Consenter {
  /** Unique consenter id in the channel, starting at 1. */
  readonly id: number;
  readonly mspId: string;
  /** The consenter's enrollment certificate, PEM. A block is valid when a quorum of these identities has signed it. */
  readonly identity: string;
}

/** BFT options. Times are in milliseconds, sizes in messages. */
export interface BftOptions {
  readonly requestForwardTimeout: number;
  readonly requestComplainTimeout: number;
  readonly requestAutoRemoveTimeout: number;
  readonly requestPoolSize: number;
  readonly viewChangeResendInterval: number;
  readonly viewChangeTimeout: number;
  readonly leaderHeartbeatTimeout: number;
  readonly leaderHeartbeatCount: number;
  readonly collectTimeout: number;
  readonly incomingMessageBufferSize: number;
}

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
  const type = new orderer.ConsensusType();
  type.setType("BFT");
  type.setMetadata(metadata(options, batch).serializeBinary());
  const mapping = mappingOf(consenters);
  return {
    values: { Orderers: mapping, ConsensusType: type },
    policies: { BlockValidation: signedByQuorum(mapping.getConsenterMappingList()) },
  };
}

function mappingOf(consenters: readonly BftConsenter[]): common.Orderers {
  const created = new common.Orderers();
  for (const { id, host, port, mspId, identity, certificate } of consenters) {
    const consenter = new common.Consenter();
    consenter.setId(id);
    consenter.setHost(host);
    consenter.setPort(port);
    consenter.setMspId(mspId);
    consenter.setIdentity(pemBytes(identity, `identity of consenter ${id}`));
    consenter.setClientTlsCert(Buffer.from(certificate));
    consenter.setServerTlsCert(Buffer.from(certificate));
    created.addConsenterMapping(consenter);
  }
  return created;
}

/** Returns the block validation policy: a quorum of these identities must sign (Fabric, common/policies/bft.go). */
export function signedByQuorum(consenters: readonly common.Consenter[]): common.Policy {
  const gate = new common.SignaturePolicy.NOutOf();
  gate.setN(bftQuorum(consenters.length));
  const envelope = new common.SignaturePolicyEnvelope();
  for (const [index, consenter] of consenters.entries()) {
    const signer = new common.SignaturePolicy();
    signer.setSignedBy(index);
    gate.addRules(signer);
    const serialized = new msp.SerializedIdentity();
    serialized.setMspid(consenter.getMspId());
    serialized.setIdBytes(consenter.getIdentity_asU8());
    const principal = new msp.MSPPrincipal();
    principal.setPrincipalClassification(msp.MSPPrincipal.Classification.IDENTITY);
    principal.setPrincipal(serialized.serializeBinary());
    envelope.addIdentities(principal);
  }
  const rule = new common.SignaturePolicy();
  rule.setNOutOf(gate);
  envelope.setRule(rule);
  return signaturePolicy(envelope);
}

/**
 * Builds the SmartBFT options. BFT orderers ignore the channel's batch settings and cut blocks by these options, so the
 * batch settings are copied here. Leader rotation stays off because Fabric rejects it.
 */
function metadata(options: BftOptions, batch: Batch): orderer.smartbft.Options {
  const created = new orderer.smartbft.Options();
  created.setRequestBatchMaxCount(batch.maxMessageCount);
  created.setRequestBatchMaxBytes(batch.absoluteMaxBytes);
  created.setRequestBatchMaxInterval(goDuration(batch.timeoutMs));
  created.setIncomingMessageBufferSize(options.incomingMessageBufferSize);
  created.setRequestPoolSize(options.requestPoolSize);
  created.setRequestForwardTimeout(goDuration(options.requestForwardTimeout));
  created.setRequestComplainTimeout(goDuration(options.requestComplainTimeout));
  created.setRequestAutoRemoveTimeout(goDuration(options.requestAutoRemoveTimeout));
  created.setViewChangeResendInterval(goDuration(options.viewChangeResendInterval));
  created.setViewChangeTimeout(goDuration(options.viewChangeTimeout));
  created.setLeaderHeartbeatTimeout(goDuration(options.leaderHeartbeatTimeout));
  created.setLeaderHeartbeatCount(options.leaderHeartbeatCount);
  created.setCollectTimeout(goDuration(options.collectTimeout));
  return created;
}
