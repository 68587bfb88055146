import { common } from "@hyperledger/fabric-protos";
import { sha256 } from "../../formats/sha256.js";
import { decode, groupsWithUnknownFields } from "./wire.js";

/** Identity of a block: two blocks with the same hash are the same block of the same chain. */
export interface BlockIdentity {
  readonly number: number;
  /** SHA-256 of the header in hex. The next block refers to it. */
  readonly hash: string;
  /** The channel of the block's first transaction. */
  readonly channel: string;
}

/** Reads a block's identity from its protobuf form. @throws Error when it is not a block */
export function readBlock(bytes: Uint8Array): BlockIdentity {
  const block = parse(bytes);
  const header = block.getHeader();
  if (!header) throw new Error("the block has no header");
  return {
    number: header.getNumber(),
    hash: sha256(headerBytes(header)),
    channel: channelHeader(firstPayload(block)).getChannelId(),
  };
}

/** Checks that a block's data matches the hash in its header. */
export function hasValidDataHash(bytes: Uint8Array): boolean {
  const block = parse(bytes);
  const hash = Buffer.from(block.getHeader()?.getDataHash_asU8() ?? []).toString("hex");
  return sha256(Buffer.concat(block.getData()?.getDataList_asU8() ?? [])) === hash;
}

/** The content of a configuration block. */
export interface ConfigBlock {
  readonly channel: string;
  readonly number: number;
  readonly config: common.Config;
  /** The channel group of `config`. */
  readonly root: common.ConfigGroup;
  /** The signed update that produced this configuration. */
  readonly lastUpdate: common.Envelope | undefined;
}

/** The generated classes cannot hold unknown fields. */
const incomplete = new WeakSet<common.ConfigGroup>();

/** Checks whether {@link configOf} dropped unknown fields from an organisation's group. False for a copy of it. */
export const hadUnknownFields = (group: common.ConfigGroup): boolean => incomplete.has(group);

/** Returns the configuration and channel of a configuration block. @throws Error for any other block */
export function configOf(bytes: Uint8Array): ConfigBlock {
  const block = parse(bytes);
  const payload = firstPayload(block);
  const header = channelHeader(payload);
  if (header.getType() !== common.HeaderType.CONFIG || block.getData()?.getDataList().length !== 1)
    throw new Error(`block ${block.getHeader()?.getNumber() ?? "?"} is not a configuration block`);
  let unknown = 0;
  const envelope = decode.configEnvelope(payload.getData_asU8(), () => unknown++);
  const config = envelope.getConfig();
  const root = config?.getChannelGroup();
  if (!config || !root) throw new Error("the configuration block holds no configuration");
  for (const { section, name } of unknown > 0 ? groupsWithUnknownFields(payload.getData_asU8()) : []) {
    const group = root.getGroupsMap().get(section)?.getGroupsMap().get(name);
    if (group) incomplete.add(group);
  }
  const number = block.getHeader()?.getNumber() ?? 0;
  return { channel: header.getChannelId(), number, config, root, lastUpdate: envelope.getLastUpdate() };
}

/** Returns the number of the last configuration block from a block's metadata. @throws Error */
export function lastConfigIn(bytes: Uint8Array): number {
  const entries = parse(bytes).getMetadata()?.getMetadataList_asU8() ?? [];
  const signed = entries[common.BlockMetadataIndex.SIGNATURES];
  const reported = signed && common.Metadata.deserializeBinary(signed).getValue_asU8();
  return (
    common.OrdererBlockMetadata.deserializeBinary(reported ?? new Uint8Array())
      .getLastConfig()
      ?.getIndex() ?? 0
  );
}

function parse(bytes: Uint8Array): common.Block {
  try {
    return common.Block.deserializeBinary(bytes);
  } catch (error) {
    throw new Error(`not a block (${bytes.length} bytes)`, { cause: error });
  }
}

function firstPayload(block: common.Block): common.Payload {
  const first = block.getData()?.getDataList_asU8()[0];
  if (!first) throw new Error("the block holds no transaction");
  return decode.payload(decode.envelope(first).getPayload_asU8());
}

function channelHeader(payload: common.Payload): common.ChannelHeader {
  return decode.channelHeader(payload.getHeader()?.getChannelHeader_asU8() ?? new Uint8Array());
}

/** Encodes a header for hashing and signing: SEQUENCE { number INTEGER, previous OCTET STRING, data OCTET STRING }. */
export function headerBytes(header: common.BlockHeader): Buffer {
  const content = Buffer.concat([
    der(0x02, integer(header.getNumber())),
    der(0x04, header.getPreviousHash_asU8()),
    der(0x04, header.getDataHash_asU8()),
  ]);
  return der(0x30, content);
}

/** Encodes tag, length and content. One length byte suffices: no header field exceeds 127 bytes. */
function der(tag: number, content: Uint8Array): Buffer {
  if (content.length > 127) throw new Error("the block's header is too long");
  return Buffer.concat([Buffer.from([tag, content.length]), content]);
}

/** Encodes a non-negative integer, big-endian, with a leading zero if the sign bit would be set. */
function integer(value: number): Buffer {
  const hex = value.toString(16);
  const bytes = Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, "hex");
  return (bytes[0] ?? 0) > 127 ? Buffer.concat([Buffer.from([0]), bytes]) : bytes;
}
