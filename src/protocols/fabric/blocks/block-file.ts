import { common } from "@hyperledger/fabric-protos";
import { Cursor } from "../../formats/cursor.js";
import { sha256 } from "../../formats/sha256.js";
import { headerBytes } from "./block.js";
import { create, encode } from "./message.js";

/** A block as a node stores it. */
export interface StoredBlock {
  readonly number: number;
  /** The hash of the previous block's header, in hex. Empty in block 0. */
  readonly previousHash: string;
  /** Returns the hash of its header, in hex. */
  hash(): string;
  /** The block in its protobuf form. */
  bytes(): Uint8Array;
  readonly transactions: readonly Buffer[];
}

/**
 * Reads consecutive blocks from an offset and returns them with their end offset. A record is: length, number, data
 * hash, previous hash, transactions, metadata (Fabric, common/ledger/blkstorage/block_serialization.go).
 */
function readRecords(file: Buffer, start: number): { blocks: StoredBlock[]; end: number } {
  const blocks: StoredBlock[] = [];
  for (const cursor = new Cursor(file, start); ;) {
    const end = cursor.offset;
    const next = cursor.varint() + cursor.offset;
    const number = cursor.varint();
    if (!(next <= file.length) || file[cursor.offset] !== 32) return { blocks, end };
    const dataHash = cursor.field();
    const previousHash = cursor.field();
    if (number !== 0 && previousHash.length !== 32) return { blocks, end };
    const transactions = cursor.fields();
    const entries = cursor.fields();
    if (cursor.offset !== next || sha256(Buffer.concat(transactions)) !== dataHash.toString("hex"))
      return { blocks, end };
    const header = () => create(common.BlockHeader, { number, dataHash, previousHash });
    const bytes = () =>
      encode(common.Block, {
        header: header(),
        data: create(common.BlockData, { dataList: transactions }),
        metadata: create(common.BlockMetadata, { metadataList: entries }),
      });
    const hash = () => sha256(headerBytes(header()));
    blocks.push({ number, previousHash: previousHash.toString("hex"), hash, transactions, bytes });
  }
}

/** The sound blocks of a block file, or of its tail. */
export interface ParsedBlocks {
  readonly blocks: readonly StoredBlock[];
  /** Set if damage follows the last of them, so that more blocks may have been written. */
  readonly hasDamagedEnd?: boolean;
}

/**
 * Parses a block file. Like Fabric, skips a partly written last block. Omits the blocks from the first damaged one to the
 * last, because a record between them could be part of a transaction.
 */
export function parseBlockFile(file: Buffer): ParsedBlocks {
  const { blocks, end } = readRecords(file, 0);
  const later = blocksInTail(file.subarray(end));
  if ((later[0]?.number ?? -1) > (blocks.at(-1)?.number ?? -1)) return { blocks: [...blocks, ...later] };
  const rest = new Cursor(file, end);
  const length = rest.varint();
  return { blocks, hasDamagedEnd: length > 0 && length + rest.offset < file.length };
}

/** Returns the complete blocks in the tail of a block file, or none if the file ends with a partial block. */
export function blocksInTail(tail: Buffer): StoredBlock[] {
  for (let start = 0; start < tail.length; start += 1) {
    const { blocks, end } = readRecords(tail, start);
    if (end === tail.length) return blocks;
    start = Math.max(start, end - 1);
  }
  return [];
}

/** Returns the number of the first block, given the first 20 bytes of a block file. */
export function firstNumberIn(head: Buffer): number {
  const cursor = new Cursor(head, 0);
  cursor.varint();
  return cursor.varint();
}
