import { common, ledger, peer } from "@hyperledger/fabric-protos";
import { create, encode } from "../../../src/protocols/fabric/blocks/message.js";

/** A write of the chaincode `cc`. Without a value, it is a deletion. */
export interface TestWrite {
  readonly key: string | Buffer;
  readonly value?: string | Buffer;
  readonly collection?: string;
  /** Default: `VALID`. */
  readonly code?: keyof typeof peer.TxValidationCode;
}

/** Returns a block with one transaction, as a peer delivers it. */
export function deliveredBlock(number: number, write: TestWrite): peer.BlockAndPrivateData {
  const { collection, code = "VALID" } = write;
  const { rwset } = ledger;
  const namespace = create(rwset.NsReadWriteSet, {
    namespace: "cc",
    rwset: collection ? undefined : setOf(write),
  });
  const extension = encode(peer.ChaincodeAction, {
    results: encode(rwset.TxReadWriteSet, { nsRwsetList: [namespace] }),
  });
  const proposalResponsePayload = encode(peer.ProposalResponsePayload, { extension$: extension });
  const action = create(peer.ChaincodeEndorsedAction, { proposalResponsePayload });
  const actionsList = [
    create(peer.TransactionAction, { payload: encode(peer.ChaincodeActionPayload, { action }) }),
  ];
  const channelHeader = encode(common.ChannelHeader, { type: common.HeaderType.ENDORSER_TRANSACTION });
  const payload = encode(common.Payload, {
    header: create(common.Header, { channelHeader }),
    data: encode(peer.Transaction, { actionsList }),
  });
  const none = new Uint8Array();
  const block = create(common.Block, {
    header: create(common.BlockHeader, { number }),
    data: create(common.BlockData, { dataList: [encode(common.Envelope, { payload })] }),
    metadata: create(common.BlockMetadata, {
      metadataList: [none, none, Uint8Array.of(peer.TxValidationCode[code])],
    }),
  });
  const delivered = create(peer.BlockAndPrivateData, { block });
  if (collection) {
    const data = create(rwset.CollectionPvtReadWriteSet, { collectionName: collection, rwset: setOf(write) });
    const nsPvtRwsetList = [
      create(rwset.NsPvtReadWriteSet, { namespace: "cc", collectionPvtRwsetList: [data] }),
    ];
    delivered.getPrivateDataMapMap().set(0, create(rwset.TxPvtReadWriteSet, { nsPvtRwsetList }));
  }
  return delivered;
}

function setOf({ key, value }: TestWrite): Uint8Array {
  const { KVRWSet, KVWrite } = ledger.rwset.kvrwset;
  // The encoder takes only text as a key, so its bytes replace a placeholder of their length.
  const placeholder = "\x7f".repeat(Buffer.byteLength(key));
  const write = create(KVWrite, {
    key: placeholder,
    isDelete: value === undefined,
    value: value && Buffer.from(value),
  });
  const set = Buffer.from(encode(KVRWSet, { writesList: [write] }));
  Buffer.from(key).copy(set, set.indexOf(placeholder));
  return set;
}
