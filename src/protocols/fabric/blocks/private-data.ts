import { common, type peer } from "@hyperledger/fabric-protos";
import { endorsementsIn, writtenBy } from "./transaction.js";

/** Returns `CHAINCODE/COLLECTION` for each private write of a block's valid transactions that was delivered without its data. */
export function missingPrivateData(delivered: peer.BlockAndPrivateData): string[] {
  const block = delivered.getBlock();
  const codes = block?.getMetadata()?.getMetadataList_asU8()[common.BlockMetadataIndex.TRANSACTIONS_FILTER];
  return (block?.getData()?.getDataList_asU8() ?? []).flatMap((bytes, index) => {
    const envelope = common.Envelope.deserializeBinary(bytes);
    // 0 is VALID. An invalid transaction can be malformed.
    if (codes?.[index] !== 0 || typeOf(envelope) !== common.HeaderType.ENDORSER_TRANSACTION) return [];
    const present = (delivered.getPrivateDataMapMap().get(index)?.getNsPvtRwsetList() ?? []).flatMap((set) =>
      set.getCollectionPvtRwsetList().map((one) => `${set.getNamespace()}/${one.getCollectionName()}`),
    );
    const written = endorsementsIn(envelope).responses.slice(0, 1).flatMap(writtenBy);
    return written.filter((one) => one.includes("/") && !present.includes(one));
  });
}

function typeOf(envelope: common.Envelope): number {
  const header = common.Payload.deserializeBinary(envelope.getPayload_asU8()).getHeader();
  return common.ChannelHeader.deserializeBinary(
    header?.getChannelHeader_asU8() ?? new Uint8Array(),
  ).getType();
}
