import { isUtf8 } from "node:buffer";
import { common, ledger, msp, peer } from "@hyperledger/fabric-protos";
import type { DescribedBlock, DescribedTransaction } from "../../model/ledger.js";
import { lastConfigIn, readBlock } from "./block.js";
import { commonName } from "./policy/identity.js";

const nameIn = (names: object, code: number) =>
  Object.entries(names).find(([, value]) => value === code)?.[0] ?? String(code);

/** Returns the name of a validation code, e.g. `VALID` or `MVCC_READ_CONFLICT`. */
export const validationName = (code: number): string => nameIn(peer.TxValidationCode, code);

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
const textOf = (bytes: Uint8Array) => (isUtf8(bytes) ? Buffer.from(bytes).toString() : `0x${hex(bytes)}`);

/** Decodes a peer's block. Binary values are hexadecimal, with `0x`. @throws Error if it is not a block */
export function describeBlock(bytes: Uint8Array): DescribedBlock {
  const { number, hash, channel } = readBlock(bytes);
  const block = common.Block.deserializeBinary(bytes);
  const codes = block.getMetadata()?.getMetadataList_asU8()[common.BlockMetadataIndex.TRANSACTIONS_FILTER];
  const transactions = (block.getData()?.getDataList_asU8() ?? []).map((envelope, index) => {
    const status = validationName(codes?.[index] ?? peer.TxValidationCode.NOT_VALIDATED);
    try {
      return { ...describeEnvelope(envelope), status };
    } catch {
      // An invalid transaction stays in its block, and may hold any bytes.
      return { id: "", summary: "malformed", details: {}, status };
    }
  });
  const previousHash = hex(block.getHeader()?.getPreviousHash_asU8() ?? new Uint8Array());
  return { ledger: channel, number, hash, previousHash, lastConfig: lastConfigIn(bytes), transactions };
}

function identityOf(serialized: Uint8Array): string {
  const identity = msp.SerializedIdentity.deserializeBinary(serialized);
  return identity.getMspid() === ""
    ? ""
    : `${commonName(identity.getIdBytes_asU8())} (${identity.getMspid()})`;
}

function describeEnvelope(bytes: Uint8Array): Omit<DescribedTransaction, "status"> {
  const payload = common.Payload.deserializeBinary(
    common.Envelope.deserializeBinary(bytes).getPayload_asU8(),
  );
  const headers = payload.getHeader() ?? new common.Header();
  const header = common.ChannelHeader.deserializeBinary(headers.getChannelHeader_asU8());
  const creator = common.SignatureHeader.deserializeBinary(
    headers.getSignatureHeader_asU8(),
  ).getCreator_asU8();
  const type = nameIn(common.HeaderType, header.getType());
  const id = header.getTxId();
  const shared = { type, time: header.getTimestamp()?.toDate().toISOString(), creator: identityOf(creator) };
  if (header.getType() !== common.HeaderType.ENDORSER_TRANSACTION)
    return { id, summary: type, details: shared };
  const call = describeCall(payload.getData_asU8());
  return { id, summary: `${call.chaincode} ${call.function}`, details: { ...shared, ...call } };
}

function describeCall(data: Uint8Array) {
  const [first = new peer.TransactionAction()] = peer.Transaction.deserializeBinary(data).getActionsList();
  const content = peer.ChaincodeActionPayload.deserializeBinary(first.getPayload_asU8());
  const proposal = peer.ChaincodeProposalPayload.deserializeBinary(
    content.getChaincodeProposalPayload_asU8(),
  );
  const spec = peer.ChaincodeInvocationSpec.deserializeBinary(proposal.getInput_asU8()).getChaincodeSpec();
  const [name = "", ...args] = (spec?.getInput()?.getArgsList_asU8() ?? []).map(textOf);
  const endorsed = content.getAction() ?? new peer.ChaincodeEndorsedAction();
  const response = peer.ProposalResponsePayload.deserializeBinary(endorsed.getProposalResponsePayload_asU8());
  const action = peer.ChaincodeAction.deserializeBinary(response.getExtension_asU8());
  const event = peer.ChaincodeEvent.deserializeBinary(action.getEvents_asU8());
  const { TxReadWriteSet, kvrwset } = ledger.rwset;
  const sets = TxReadWriteSet.deserializeBinary(action.getResults_asU8()).getNsRwsetList();
  return {
    // The endorsed name is the one that peers validate.
    chaincode: action.getChaincodeId()?.getName() ?? "",
    function: name,
    args,
    result: textOf(action.getResponse()?.getPayload_asU8() ?? new Uint8Array()),
    endorsers: endorsed.getEndorsementsList().map((one) => identityOf(one.getEndorser_asU8())),
    writes: sets.flatMap((set) =>
      kvrwset.KVRWSet.deserializeBinary(set.getRwset_asU8())
        .getWritesList()
        .map((write) => ({
          chaincode: set.getNamespace(),
          key: write.getKey(),
          value: write.getIsDelete() ? null : textOf(write.getValue_asU8()),
        })),
    ),
    privateWrites: sets.flatMap((set) =>
      set.getCollectionHashedRwsetList().flatMap((collection) =>
        kvrwset.HashedRWSet.deserializeBinary(collection.getHashedRwset_asU8())
          .getHashedWritesList()
          .map((write) => ({
            collection: collection.getCollectionName(),
            keyHash: hex(write.getKeyHash_asU8()),
          })),
      ),
    ),
    event:
      event.getEventName() === ""
        ? undefined
        : { name: event.getEventName(), payload: textOf(event.getPayload_asU8()) },
  };
}
