import { createHash } from "node:crypto";
import { common, ledger, peer } from "@hyperledger/fabric-protos";
import type { Unsigned } from "../../formats/unsigned.js";
import { type Origin, timestampOf } from "./envelope.js";
import { create, encode } from "./message.js";
import type { Identity } from "./policy/identity.js";
import { envelopeOf, headerOf } from "./policy/signature.js";

/** An invocation of a user chaincode or a system chaincode such as `qscc`. */
export interface ChaincodeCall {
  /** Empty for calls that are not channel-scoped, such as installing a chaincode. */
  readonly channel: string;
  readonly chaincode: string;
  readonly function: string;
  readonly args: readonly (string | Uint8Array)[];
  /** Marks the initialisation call, which must precede all others. */
  readonly isInit?: true;
  /** Set if the call must not be submitted when it would write. */
  readonly readOnly?: true;
  /** Set if a client identity cannot send this query instead of the admin. */
  readonly needsCaller?: true;
  /** Input that the endorsers receive, but that is not part of the transaction. */
  readonly transient?: Readonly<Record<string, Uint8Array>>;
}

/** A transaction proposal. */
export interface Proposal {
  /** The id that identifies the transaction in a block. */
  readonly transactionId: string;
  readonly proposal: peer.Proposal;
  /** The signed proposal sent to endorsers. */
  readonly signed: Uint8Array;
}

/** Builds a proposal for a call. @param origin the timestamp and a nonce of 24 random bytes */
export function proposalOf(
  call: ChaincodeCall,
  identity: Identity,
  { timestamp, nonce }: Origin & { readonly nonce: Uint8Array },
): Unsigned<Proposal> {
  const signature = headerOf(identity, nonce);
  const transactionId = createHash("sha256").update(nonce).update(signature.getCreator_asU8()).digest("hex");
  const chaincodeId = create(peer.ChaincodeID, { name: call.chaincode });
  const channelHeader = encode(common.ChannelHeader, {
    type: common.HeaderType.ENDORSER_TRANSACTION,
    timestamp: timestampOf({ timestamp }),
    channelId: call.channel,
    txId: transactionId,
    extension$: encode(peer.ChaincodeHeaderExtension, { chaincodeId }),
  });
  const header = encode(common.Header, { channelHeader, signatureHeader: signature.serializeBinary() });
  const proposal = create(peer.Proposal, { header, payload: payloadOf(call, chaincodeId) });
  const proposalBytes = proposal.serializeBinary();
  return {
    content: proposalBytes,
    withSignature: (bytes) => ({
      transactionId,
      proposal,
      signed: encode(peer.SignedProposal, { proposalBytes, signature: bytes }),
    }),
  };
}

function payloadOf(call: ChaincodeCall, chaincodeId: peer.ChaincodeID): Uint8Array {
  const argsList = [call.function, ...call.args].map((arg) => Buffer.from(arg));
  const chaincodeSpec = create(peer.ChaincodeSpec, {
    type: peer.ChaincodeSpec.Type.GOLANG,
    chaincodeId,
    input: create(peer.ChaincodeInput, { argsList, isInit: call.isInit }),
  });
  const input = encode(peer.ChaincodeInvocationSpec, { chaincodeSpec });
  const payload = create(peer.ChaincodeProposalPayload, { input });
  for (const [key, value] of Object.entries(call.transient ?? {}))
    payload.getTransientmapMap().set(key, value);
  return payload.serializeBinary();
}

/**
 * Checks the write set of a `_lifecycle` endorsement and returns an error message if it has unexpected writes. An
 * approval may write only to the organisation's implicit collection. A commit may write only the definition. Other
 * chaincodes are not checked, because their writes are unpredictable.
 */
export function unexpectedLifecycleWrites(
  call: ChaincodeCall,
  mspId: string,
  endorsement: peer.ProposalResponse,
): string | undefined {
  if (call.chaincode !== "_lifecycle") return undefined;
  const written = writtenBy(endorsement);
  const allowed = call.function.startsWith("Approve") ? `_lifecycle/_implicit_org_${mspId}` : "_lifecycle";
  const others = written.filter((one) => one !== allowed);
  return others.length === 0
    ? undefined
    : `its result of ${call.function} also writes to ${others.join(", ")}`;
}

/** Returns the namespaces and collections that an endorsed call writes to. */
export function writtenBy(endorsement: peer.ProposalResponse): string[] {
  const payload = peer.ProposalResponsePayload.deserializeBinary(endorsement.getPayload_asU8());
  const results = peer.ChaincodeAction.deserializeBinary(payload.getExtension_asU8()).getResults_asU8();
  const { TxReadWriteSet, kvrwset } = ledger.rwset;
  const writes = (set: ledger.rwset.kvrwset.KVRWSet | ledger.rwset.kvrwset.HashedRWSet) =>
    ("getWritesList" in set ? set.getWritesList() : set.getHashedWritesList()).length +
      set.getMetadataWritesList().length >
    0;
  return TxReadWriteSet.deserializeBinary(results)
    .getNsRwsetList()
    .flatMap((set) => [
      ...(writes(kvrwset.KVRWSet.deserializeBinary(set.getRwset_asU8())) ? [set.getNamespace()] : []),
      ...set
        .getCollectionHashedRwsetList()
        .filter((one) => writes(kvrwset.HashedRWSet.deserializeBinary(one.getHashedRwset_asU8())))
        .map((one) => `${set.getNamespace()}/${one.getCollectionName()}`),
    ]);
}

/**
 * Takes the endorsements and the chaincode's result from a transaction that a gateway prepared. That transaction is
 * never signed, because a compromised peer could put anything into it.
 */
export function endorsementsIn(prepared: common.Envelope) {
  const data = common.Payload.deserializeBinary(prepared.getPayload_asU8()).getData_asU8();
  const [action] = peer.Transaction.deserializeBinary(data).getActionsList();
  const endorsed =
    action && peer.ChaincodeActionPayload.deserializeBinary(action.getPayload_asU8()).getAction();
  if (!endorsed?.getEndorsementsList().length) throw new Error("the gateway returned no endorsement");
  const payload = endorsed.getProposalResponsePayload_asU8();
  const extension = peer.ProposalResponsePayload.deserializeBinary(payload).getExtension_asU8();
  return {
    responses: endorsed
      .getEndorsementsList()
      .map((endorsement) => create(peer.ProposalResponse, { payload, endorsement })),
    result: Buffer.from(
      peer.ChaincodeAction.deserializeBinary(extension).getResponse()?.getPayload_asU8() ?? [],
    ),
  };
}

/**
 * Builds the transaction for the orderers from a proposal and its endorsements. Returns undefined if the results
 * differ, because peers would invalidate the transaction. Results can differ when one endorser is a block ahead.
 */
export function transactionOf(
  { proposal }: Proposal,
  endorsements: readonly peer.ProposalResponse[],
): Unsigned<Uint8Array> | undefined {
  const results = endorsements.map((one) => Buffer.from(one.getPayload_asU8()));
  const [result] = results;
  if (!result || !results.every((one) => one.equals(result))) return undefined;
  const endorsementsList = endorsements.flatMap((one) => one.getEndorsement() ?? []);
  const content = encode(peer.ChaincodeActionPayload, {
    // Without the transient data, which must not reach the ledger.
    chaincodeProposalPayload: encode(peer.ChaincodeProposalPayload, {
      input: peer.ChaincodeProposalPayload.deserializeBinary(proposal.getPayload_asU8()).getInput_asU8(),
    }),
    action: create(peer.ChaincodeEndorsedAction, { proposalResponsePayload: result, endorsementsList }),
  });
  const header = common.Header.deserializeBinary(proposal.getHeader_asU8());
  const action = create(peer.TransactionAction, {
    header: header.getSignatureHeader_asU8(),
    payload: content,
  });
  const payload = encode(common.Payload, {
    header,
    data: encode(peer.Transaction, { actionsList: [action] }),
  });
  return envelopeOf(payload);
}
