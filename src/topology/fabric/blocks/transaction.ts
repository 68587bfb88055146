import { createHash } from "node:crypto";
import { common, ledger, peer } from "@hyperledger/fabric-protos";
import wellKnown from "google-protobuf/google/protobuf/timestamp_pb.js";
import type { Origin } from "./envelope.js";
import { headerOf, type SigningIdentity, signContent } from "./signature.js";

/** An invocation of a user chaincode or a system chaincode such as `qscc`. */
export interface ChaincodeCall {
  /** Empty for calls that are not channel-scoped, such as installing a chaincode. */
  readonly channel: string;
  readonly chaincode: string;
  readonly function: string;
  readonly args: readonly (string | Uint8Array)[];
  /** Marks the initialisation call, which must precede all others. */
  readonly isInit?: true;
}

/** A transaction proposal. */
export interface Proposal {
  /** The id that identifies the transaction in a block. */
  readonly transactionId: string;
  readonly proposal: peer.Proposal;
  /** The signed proposal sent to endorsers. */
  readonly signed: Uint8Array;
}

/** Builds a signed proposal for a call. @param origin the timestamp and a nonce of 24 random bytes */
export function proposalOf(
  call: ChaincodeCall,
  identity: SigningIdentity,
  { timestamp, nonce }: Origin & { readonly nonce: Uint8Array },
): Proposal {
  const signature = headerOf(identity, nonce);
  const transactionId = createHash("sha256").update(nonce).update(signature.getCreator_asU8()).digest("hex");
  const id = new peer.ChaincodeID();
  id.setName(call.chaincode);
  const extension = new peer.ChaincodeHeaderExtension();
  extension.setChaincodeId(id);
  const time = new wellKnown.Timestamp();
  time.setSeconds(Math.floor(timestamp.getTime() / 1000));
  const channel = new common.ChannelHeader();
  channel.setType(common.HeaderType.ENDORSER_TRANSACTION);
  channel.setTimestamp(time);
  channel.setChannelId(call.channel);
  channel.setTxId(transactionId);
  channel.setExtension$(extension.serializeBinary());
  const header = new common.Header();
  header.setChannelHeader(channel.serializeBinary());
  header.setSignatureHeader(signature.serializeBinary());

  const proposal = new peer.Proposal();
  proposal.setHeader(header.serializeBinary());
  proposal.setPayload(payloadOf(call, id).serializeBinary());
  const bytes = proposal.serializeBinary();
  const envelope = new peer.SignedProposal();
  envelope.setProposalBytes(bytes);
  envelope.setSignature(signContent(bytes, identity));
  return { transactionId, proposal, signed: envelope.serializeBinary() };
}

function payloadOf(call: ChaincodeCall, id: peer.ChaincodeID): peer.ChaincodeProposalPayload {
  const input = new peer.ChaincodeInput();
  input.setArgsList([call.function, ...call.args].map((arg) => Buffer.from(arg)));
  if (call.isInit) input.setIsInit(true);
  const spec = new peer.ChaincodeSpec();
  spec.setType(peer.ChaincodeSpec.Type.GOLANG);
  spec.setChaincodeId(id);
  spec.setInput(input);
  const invocation = new peer.ChaincodeInvocationSpec();
  invocation.setChaincodeSpec(spec);
  const payload = new peer.ChaincodeProposalPayload();
  payload.setInput(invocation.serializeBinary());
  return payload;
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
  const payload = peer.ProposalResponsePayload.deserializeBinary(endorsement.getPayload_asU8());
  const results = peer.ChaincodeAction.deserializeBinary(payload.getExtension_asU8()).getResults_asU8();
  const { TxReadWriteSet, kvrwset } = ledger.rwset;
  const writes = (set: ledger.rwset.kvrwset.KVRWSet | ledger.rwset.kvrwset.HashedRWSet) =>
    ("getWritesList" in set ? set.getWritesList() : set.getHashedWritesList()).length +
      set.getMetadataWritesList().length >
    0;
  const written = TxReadWriteSet.deserializeBinary(results)
    .getNsRwsetList()
    .flatMap((set) => [
      ...(writes(kvrwset.KVRWSet.deserializeBinary(set.getRwset_asU8())) ? [set.getNamespace()] : []),
      ...set
        .getCollectionHashedRwsetList()
        .filter((one) => writes(kvrwset.HashedRWSet.deserializeBinary(one.getHashedRwset_asU8())))
        .map((one) => `${set.getNamespace()}/${one.getCollectionName()}`),
    ]);
  const allowed = call.function.startsWith("Approve") ? `_lifecycle/_implicit_org_${mspId}` : "_lifecycle";
  const others = written.filter((one) => one !== allowed);
  return others.length === 0
    ? undefined
    : `its result of ${call.function} also writes to ${others.join(", ")}`;
}

/**
 * Builds the transaction for the orderers from a proposal and its endorsements. Returns undefined if the results
 * differ, because peers would invalidate the transaction. Results can differ when one endorser is a block ahead.
 */
export function transactionOf(
  { proposal }: Proposal,
  endorsements: readonly peer.ProposalResponse[],
  identity: SigningIdentity,
): Uint8Array | undefined {
  const results = endorsements.map((one) => Buffer.from(one.getPayload_asU8()));
  const [result] = results;
  if (!result || !results.every((one) => one.equals(result))) return undefined;
  const endorsed = new peer.ChaincodeEndorsedAction();
  endorsed.setProposalResponsePayload(result);
  endorsed.setEndorsementsList(
    endorsements.flatMap((one) => {
      const endorsement = one.getEndorsement();
      return endorsement ? [endorsement] : [];
    }),
  );
  const content = new peer.ChaincodeActionPayload();
  content.setChaincodeProposalPayload(proposal.getPayload_asU8());
  content.setAction(endorsed);
  const header = common.Header.deserializeBinary(proposal.getHeader_asU8());
  const action = new peer.TransactionAction();
  action.setHeader(header.getSignatureHeader_asU8());
  action.setPayload(content.serializeBinary());
  const transaction = new peer.Transaction();
  transaction.setActionsList([action]);
  const payload = new common.Payload();
  payload.setHeader(header);
  payload.setData(transaction.serializeBinary());
  const bytes = payload.serializeBinary();
  const envelope = new common.Envelope();
  envelope.setPayload(bytes);
  envelope.setSignature(signContent(bytes, identity));
  return envelope.serializeBinary();
}
