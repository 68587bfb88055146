/** Verifies the checksums in the files of a LevelDB (LevelDB's doc/log_format.md and doc/table_format.md). */

import crc32c from "crc-32/crc32c.js";
import { snappyUncompress } from "hysnappy";
import { Cursor } from "./cursor.js";

/** LevelDB stores a rotated CRC, because the data may contain CRCs itself. */
function checksumOf(bytes: Buffer): number {
  const crc = crc32c.buf(bytes);
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
}

const damagedAt = (offset: number) => new Error(`wrong checksum at byte ${offset}`);

const journal = { blockBytes: 32_768, headerBytes: 7, endsRecord: [1, 4] };

/**
 * Returns the records of a journal or a manifest. The last one may be incomplete, as after a kill, and is then omitted.
 * @throws Error if one is damaged. LevelDB skips such a record of a journal without an error
 */
export function journalRecords(file: Buffer): Buffer[] {
  const records: Buffer[] = [];
  let chunks: Buffer[] = [];
  for (let at = 0; at + journal.headerBytes <= file.length;) {
    const blockEnd = at - (at % journal.blockBytes) + journal.blockBytes;
    const start = at + journal.headerBytes;
    if (start > blockEnd) {
      at = blockEnd;
      continue;
    }
    const end = start + file.readUInt16LE(at + 4);
    const type = file.readUInt8(start - 1);
    if (end > blockEnd || type < 1 || type > 4) throw damagedAt(at);
    if (end > file.length) break;
    if (checksumOf(file.subarray(start - 1, end)) !== file.readUInt32LE(at)) throw damagedAt(at);
    chunks.push(file.subarray(start, end));
    if (journal.endsRecord.includes(type)) {
      records.push(Buffer.concat(chunks));
      chunks = [];
    }
    at = end;
  }
  return records;
}

/** The fields that follow each tag in a manifest's records (goleveldb, session_record.go). */
const manifestFields: Readonly<Record<number, readonly ("varint" | "field")[]>> = {
  1: ["field"],
  2: ["varint"],
  3: ["varint"],
  4: ["varint"],
  5: ["varint", "field"],
  6: ["varint", "varint"],
  7: ["varint", "varint", "varint", "field", "field"],
  9: ["varint"],
};
const tags = { deletedTable: 6, addedTable: 7 };

/** Returns the file names of the tables that a database uses. Others are from unfinished compactions. @throws Error */
export function liveTables(manifest: Buffer): string[] {
  const tables = new Set<string>();
  for (const record of journalRecords(manifest))
    for (const cursor = new Cursor(record, 0); cursor.offset < record.length;) {
      const tag = cursor.varint();
      const fields = manifestFields[tag];
      if (!fields) throw new Error(`unknown tag ${tag}`);
      const [, number] = fields.map((kind) => cursor[kind]());
      const name = `${String(number).padStart(6, "0")}.ldb`;
      if (tag === tags.addedTable) tables.add(name);
      if (tag === tags.deletedTable) tables.delete(name);
    }
  return [...tables];
}

const table = { footerBytes: 48, magic: "57fb808b247547db", trailerBytes: 5, maxIndexBytes: 64 * 1024 ** 2 };

/** Verifies the block that a handle names, and returns it with its last byte, which is set if it is compressed. */
function blockAt(file: Buffer, handle: Cursor): Buffer {
  const start = handle.varint();
  const end = start + handle.varint() + table.trailerBytes;
  const block = file.subarray(start, end - 4);
  if (!(end <= file.length) || checksumOf(block) !== file.readUInt32LE(end - 4)) throw damagedAt(start);
  return block;
}

function uncompressed(block: Buffer): Buffer {
  const content = block.subarray(0, -1);
  if (block.at(-1) === 0) return content;
  const length = new Cursor(content, 0).varint();
  if (!(length <= table.maxIndexBytes)) throw new Error("its index is too large");
  return Buffer.from(snappyUncompress(content, length));
}

/** Verifies each block that an index lists. */
function verifyListed(file: Buffer, index: Buffer): void {
  const restarts = index.readUInt32LE(index.length - 4);
  let unread = file.length;
  for (const entry = new Cursor(index, 0); entry.offset < index.length - 4 * (restarts + 1);) {
    const [, keyBytes, valueBytes] = [entry.varint(), entry.varint(), entry.varint()];
    unread -= blockAt(file, new Cursor(index, entry.offset + keyBytes)).length;
    if (unread < 0) throw new Error("its blocks overlap");
    entry.offset += keyBytes + valueBytes;
  }
}

/** @throws Error if a block of a table is damaged */
export function verifyTable(file: Buffer): void {
  if (file.subarray(-8).toString("hex") !== table.magic) throw new Error("its end is missing");
  const footer = new Cursor(file, file.length - table.footerBytes);
  for (const index of [blockAt(file, footer), blockAt(file, footer)]) verifyListed(file, uncompressed(index));
}
