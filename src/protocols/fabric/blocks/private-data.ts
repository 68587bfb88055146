import { common, type peer } from "@hyperledger/fabric-protos";
import { endorsementsIn, writtenBy } from "./transaction.js";

/** A transaction's write to a private data collection. */
export interface PrivateWrite {
  /** The transaction's ID. */
  readonly id: string;
  /** `CHAINCODE/COLLECTION`. */
  readonly collection: string;
}

/** Returns the private writes of a block's valid transactions that were delivered without their data. */
export function missingPrivateData(delivered: peer.BlockAndPrivateData): PrivateWrite[] {
  const block = delivered.getBlock();
  const codes = block?.getMetadata()?.getMetadataList_asU8()[common.BlockMetadataIndex.TRANSACTIONS_FILTER];
  return (block?.getData()?.getDataList_asU8() ?? []).flatMap((bytes, index) => {
    const envelope = common.Envelope.deserializeBinary(bytes);
    // 0 is VALID. An invalid transaction can be malformed.
    const header = codes?.[index] === 0 ? headerOf(envelope) : undefined;
    if (header?.getType() !== common.HeaderType.ENDORSER_TRANSACTION) return [];
    const present = (delivered.getPrivateDataMapMap().get(index)?.getNsPvtRwsetList() ?? []).flatMap((set) =>
      set.getCollectionPvtRwsetList().map((one) => `${set.getNamespace()}/${one.getCollectionName()}`),
    );
    const written = endorsementsIn(envelope).responses.slice(0, 1).flatMap(writtenBy);
    return written
      .filter((one) => one.includes("/") && !present.includes(one))
      .map((collection) => ({ id: header.getTxId(), collection }));
  });
}

function headerOf(envelope: common.Envelope): common.ChannelHeader {
  const header = common.Payload.deserializeBinary(envelope.getPayload_asU8()).getHeader();
  return common.ChannelHeader.deserializeBinary(header?.getChannelHeader_asU8() ?? new Uint8Array());
}
