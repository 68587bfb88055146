/** Describes a peer's block for `ledger block`, `ledger tx` and the dashboard. */

import { isUtf8 } from "node:buffer";
import { common, ledger, msp, peer } from "@hyperledger/fabric-protos";
import { sha256 } from "../../formats/sha256.js";
import { clipped, type DescribedBlock, type DescribedTransaction, type Selection } from "../../ledger.js";
import { hasValidDataHash, headerBytes, lastConfigIn } from "../blocks/block.js";
import { policyEntry } from "../blocks/changes/config-diff.js";
import { create } from "../blocks/message.js";
import { bytesAt, decoder, pair, type Schema } from "../blocks/wire.js";
import { causeOf } from "./conflict.js";
import { describeLifecycleCall, identityText } from "./governance.js";

const nameIn = (names: object, code: number) =>
  Object.entries(names).find(([, value]) => value === code)?.[0] ?? String(code);

/** Returns the name of a validation code, e.g. `VALID` or `MVCC_READ_CONFLICT`. */
export const validationName = (code: number): string => nameIn(peer.TxValidationCode, code);

const none = new Uint8Array();
const hex = (bytes: Uint8Array = none) => Buffer.from(bytes).toString("hex");
const textOf = (bytes: Uint8Array = none) =>
  isUtf8(bytes) ? Buffer.from(bytes).toString() : `0x${hex(bytes)}`;

/**
 * The protobuf fields that the selected transactions share, and the least that each gets. A field of 2 bytes needs
 * several hundred in memory. A key that is read and written takes 8 fields.
 */
const fieldLimits = { shared: 200_000, least: 2000 };

class TooLargeError extends Error {}

/** Returns a function that decodes as Fabric does, and throws TooLargeError after this many fields in all its calls. */
function limitedReader(fields: number) {
  let left = fields;
  const count = () => {
    if (left-- <= 0) throw new TooLargeError(`more than ${fields} protobuf fields`);
  };
  return <M>(type: { deserializeBinary(bytes: Uint8Array): M }, schema: Schema, bytes: Uint8Array = none) =>
    decoder(type, schema)(bytes, undefined, count);
}
type Reader = ReturnType<typeof limitedReader>;

/** Decodes a block. Binary values are hexadecimal, with `0x`. @throws Error if it is not a block, or is corrupt */
export function describeBlock(
  bytes: Uint8Array,
  { id, from = 0, count = Infinity, depth }: Selection,
): Omit<DescribedBlock, "ledger"> {
  const schema: Schema = { 1: { 1: "uint64", ...bytesAt(2, 3) }, 2: bytesAt(1), 3: bytesAt(1) };
  const block = limitedReader(fieldLimits.shared)(common.Block, schema, bytes);
  // `readBlock` would decode the first transaction without a limit.
  const header = block.getHeader() ?? new common.BlockHeader();
  const number = header.getNumber();
  if (!hasValidDataHash(bytes)) throw new Error(`the data of block ${number} does not match its hash`);
  const codes = block.getMetadata()?.getMetadataList_asU8()[common.BlockMetadataIndex.TRANSACTIONS_FILTER];
  const envelopes = block.getData()?.getDataList_asU8() ?? [];
  const selected = [...envelopes.entries()]
    .filter(([, envelope]) => id === undefined || hasId(envelope, id))
    .slice(from, from + count);
  const share = Math.max(fieldLimits.least, Math.floor(fieldLimits.shared / selected.length));
  return {
    number,
    hash: sha256(headerBytes(header)),
    previousHash: hex(header.getPreviousHash_asU8()),
    dataHash: hex(header.getDataHash_asU8()),
    lastConfig: lastConfigIn(bytes),
    transactionCount: envelopes.length,
    transactions: selected.map(([index, envelope]) => {
      const status = validationName(codes?.[index] ?? peer.TxValidationCode.NOT_VALIDATED);
      const { details, ...content } = describeEnvelope(limitedReader(share), envelope, depth);
      const cause = depth === "details" && causeOf(status);
      return {
        index,
        status,
        isValid: status === "VALID",
        ...content,
        details: { ...(cause && { cause }), ...details },
      };
    }),
  };
}

const hasId = (envelope: Uint8Array, id: string) =>
  Buffer.from(envelope).includes(id) &&
  describeEnvelope(limitedReader(fieldLimits.shared), envelope, "summary").id === id;

type Content = Omit<DescribedTransaction, "index" | "status" | "isValid">;

/** An invalid transaction stays in its block, and may hold any bytes. What precedes an undecodable part is kept. */
function describeEnvelope(read: Reader, bytes: Uint8Array, depth: Selection["depth"]): Content {
  let known: Content = { id: "", summary: "not decoded", details: {} };
  try {
    const payload = read(
      common.Payload,
      { 1: pair, 2: "bytes" },
      read(common.Envelope, pair, bytes).getPayload_asU8(),
    );
    const headers = payload.getHeader();
    const header = read(
      common.ChannelHeader,
      { 1: "int32", 3: { 1: "uint64", 2: "int32" }, 5: "bytes" },
      headers?.getChannelHeader_asU8(),
    );
    const type = nameIn(common.HeaderType, header.getType());
    known = {
      ...known,
      id: clipped(header.getTxId(), 64),
      time: header.getTimestamp()?.toDate().toJSON() ?? undefined,
    };
    // Its creator is the orderer that built the block, not an author of the change.
    if (type === "CONFIG") return { ...known, summary: "channel configuration", details: { type } };
    const creator = read(
      msp.SerializedIdentity,
      pair,
      read(common.SignatureHeader, pair, headers?.getSignatureHeader_asU8()).getCreator_asU8(),
    );
    known = {
      ...known,
      sender: clipped(creator.getMspid(), 64),
      details: depth === "details" ? { type, creator: identityText(creator) } : {},
    };
    if (type !== "ENDORSER_TRANSACTION") return { ...known, summary: type };
    const call = describeCall(read, payload.getData_asU8());
    known = { ...known, summary: clipped(call.summary, 100) };
    return depth === "details" ? { ...known, details: { ...known.details, ...call.details() } } : known;
  } catch (error) {
    const problem = error instanceof TooLargeError ? `too large to decode: ${error.message}` : "malformed";
    return { ...known, details: { ...known.details, problem } };
  }
}

function describeCall(read: Reader, data: Uint8Array) {
  const [first] = read(peer.Transaction, { 1: [pair] }, data).getActionsList();
  const content = read(
    peer.ChaincodeActionPayload,
    { 1: "bytes", 2: { 1: "bytes", 2: [pair] } },
    first?.getPayload_asU8(),
  );
  const proposal = read(
    peer.ChaincodeProposalPayload,
    bytesAt(1),
    content.getChaincodeProposalPayload_asU8(),
  );
  const spec = read(peer.ChaincodeInvocationSpec, { 1: { 3: bytesAt(1) } }, proposal.getInput_asU8());
  const [called, ...args] = spec.getChaincodeSpec()?.getInput()?.getArgsList_asU8() ?? [];
  const endorsed = content.getAction();
  const response = read(peer.ProposalResponsePayload, pair, endorsed?.getProposalResponsePayload_asU8());
  const action = read(
    peer.ChaincodeAction,
    { ...pair, 3: bytesAt(3), 4: bytesAt(2) },
    response.getExtension_asU8(),
  );
  // The endorsed name is the one that peers validate.
  const chaincode = action.getChaincodeId()?.getName() ?? "";
  const name = textOf(called);
  const definition = chaincode === "_lifecycle" ? describeLifecycleCall(name, args[0] ?? none) : undefined;
  const details = () => {
    const event = read(peer.ChaincodeEvent, bytesAt(3, 4), action.getEvents_asU8());
    return {
      endorsers: endorsed
        ?.getEndorsementsList()
        .map((one) => identityText(read(msp.SerializedIdentity, pair, one.getEndorser_asU8()))),
      // Peers ignore a forged endorsement if the others satisfy the policy, so even VALID does not prove each one.
      signatures: "not verified: the creator and endorsers are those that the transaction names",
      chaincode,
      function: name,
      ...(definition ? { definition } : { args: args.map(textOf) }),
      result: textOf(action.getResponse()?.getPayload_asU8()),
      ...(event.getEventName() !== "" && {
        event: { name: event.getEventName(), payload: textOf(event.getPayload_asU8()) },
      }),
      ...readWriteSets(read, action.getResults_asU8()),
    };
  };
  return {
    summary: `${chaincode} ${name}${definition ? ` ${definition.name} ${definition.version}` : ""}`,
    details,
  };
}

const keyRead: Schema = { 1: "bytes", 2: { 1: "uint64", 2: "uint64" } };
const keyWrite: Schema = { 1: "bytes", 2: "bool", 3: "bytes" };
const metadataWrite: Schema = { 1: "bytes", 2: [pair] };

/** A key's version is the position of the transaction that wrote it. A key that did not exist has none. */
const versionOf = (version: ledger.rwset.kvrwset.Version | undefined) => ({
  versionBlock: version?.getBlockNum() ?? null,
  versionIndex: version?.getTxNum() ?? null,
});

/** Returns the endorsement policy in a key's new metadata, or null if the key has none any more. */
function policyOf(entries: readonly ledger.rwset.kvrwset.KVMetadataEntry[]): string | null {
  const value = entries.findLast((one) => one.getName() === "VALIDATION_PARAMETER")?.getValue_asU8() ?? none;
  if (value.length > policyBytes) return `too large to decode: ${value.length} bytes`;
  return value.length > 0
    ? clipped(
        policyEntry(create(common.Policy, { type: common.Policy.PolicyType.SIGNATURE, value })),
        4 * policyBytes,
      )
    : null;
}

/** Enough for about 50 organisations. */
const policyBytes = 1024;

function readWriteSets(read: Reader, results: Uint8Array) {
  const { TxReadWriteSet, kvrwset } = ledger.rwset;
  const namespaces = read(TxReadWriteSet, { 2: [{ ...pair, 3: [pair] }] }, results).getNsRwsetList();
  // Names are repeated in each row, so their length is limited.
  const open = namespaces.map((one) => ({
    chaincode: clipped(one.getNamespace(), 256),
    set: read(
      kvrwset.KVRWSet,
      { 1: [keyRead], 2: [{ ...pair, 3: "bool" }], 3: [keyWrite], 4: [metadataWrite] },
      one.getRwset_asU8(),
    ),
  }));
  const hashed = namespaces
    .flatMap((one) => one.getCollectionHashedRwsetList())
    .map((one) => ({
      collection: clipped(one.getCollectionName(), 256),
      set: read(
        kvrwset.HashedRWSet,
        { 1: [keyRead], 2: [{ ...keyWrite, 4: "bool" }], 3: [metadataWrite] },
        one.getHashedRwset_asU8(),
      ),
    }));
  return {
    reads: open.flatMap(({ chaincode, set }) =>
      set.getReadsList().map((one) => ({ chaincode, key: one.getKey(), ...versionOf(one.getVersion()) })),
    ),
    rangeReads: open.flatMap(({ chaincode, set }) =>
      set.getRangeQueriesInfoList().map((one) => ({
        chaincode,
        startKey: one.getStartKey(),
        endKey: one.getEndKey(),
        // If the chaincode stopped early, the end key is the last one that it read.
        includesEndKey: !one.getItrExhausted(),
      })),
    ),
    writes: open.flatMap(({ chaincode, set }) =>
      set.getWritesList().map((one) => ({
        chaincode,
        key: one.getKey(),
        change: one.getIsDelete() ? "delete" : "write",
        value: one.getIsDelete() ? null : textOf(one.getValue_asU8()),
      })),
    ),
    privateReads: hashed.flatMap(({ collection, set }) =>
      set
        .getHashedReadsList()
        .map((one) => ({ collection, keyHash: hex(one.getKeyHash_asU8()), ...versionOf(one.getVersion()) })),
    ),
    privateWrites: hashed.flatMap(({ collection, set }) =>
      set.getHashedWritesList().map((one) => ({
        collection,
        keyHash: hex(one.getKeyHash_asU8()),
        change: one.getIsPurge() ? "purge" : one.getIsDelete() ? "delete" : "write",
      })),
    ),
    keyPolicies: open.flatMap(({ chaincode, set }) =>
      set
        .getMetadataWritesList()
        .map((one) => ({ chaincode, key: one.getKey(), policy: policyOf(one.getEntriesList()) })),
    ),
    privateKeyPolicies: hashed.flatMap(({ collection, set }) =>
      set.getMetadataWritesList().map((one) => ({
        collection,
        keyHash: hex(one.getKeyHash_asU8()),
        policy: policyOf(one.getEntriesList()),
      })),
    ),
  };
}
