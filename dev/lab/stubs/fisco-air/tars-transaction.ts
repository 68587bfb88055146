/** Signed transactions of FISCO BCOS 3.x, version 0, in Tars encoding (bcos-tars-protocol/tars/Transaction.tars). */
import { z } from "zod";
import { bytesOf, hexOf, keccak } from "../fisco/abi.js";
import { sign, signerOf } from "../fisco/signature.js";

/** The signed fields. `to` is empty if the transaction deploys a contract. */
export interface TransactionFields {
  readonly version: number;
  readonly chainId: string;
  readonly groupId: string;
  readonly blockLimit: number;
  readonly nonce: string;
  readonly to: string;
  readonly data: string;
  readonly abi: string;
}

/** The Tars types that a transaction uses. Types 0 to 3 are integers of 1, 2, 4 and 8 bytes. */
const types = { int64: 3, shortText: 6, longText: 7, begin: 10, end: 11, zero: 12, bytes: 13 } as const;

const text = z.string().default("");
const bytes = z.instanceof(Buffer).default(Buffer.of());
const integer = z.number().default(0);
/** Fields by tag. A field with its default value may be left out. */
const envelope = z.object({
  1: z.object({ 1: integer, 2: text, 3: text, 4: integer, 5: text, 6: text, 7: bytes, 8: text }),
  2: bytes,
  3: bytes,
});

/** Returns the hash that is signed, and that identifies the transaction. */
export function hashOf(fields: TransactionFields): string {
  const { version, chainId, groupId, blockLimit, nonce, to, data, abi } = fields;
  const parts = [
    bigEndian(version, 4),
    chainId,
    groupId,
    bigEndian(blockLimit, 8),
    nonce,
    to,
    bytesOf(data),
    abi,
  ];
  return keccak(Buffer.concat(parts.map((part) => Buffer.from(part))));
}

/** Returns a signed transaction as hex. The encoding is valid, but not the shortest. */
export function encodeTransaction(fields: TransactionFields, privateKey: Uint8Array): string {
  const { version, chainId, groupId, blockLimit, nonce, to, data, abi } = fields;
  const hash = hashOf(fields);
  const content = [version, chainId, groupId, blockLimit, nonce, to, bytesOf(data), abi];
  return hexOf(
    Buffer.concat([
      Buffer.of(0x10 | types.begin),
      ...content.map((value, index) => encodeField(index + 1, value)),
      Buffer.of(types.end),
      encodeField(2, bytesOf(hash)),
      encodeField(3, sign(hash, privateKey)),
    ]),
  );
}

/**
 * Decodes a transaction. `from` is undefined if the signature is invalid.
 * @throws Error if the encoding is invalid, or the included hash is not that of the fields
 */
export function decodeTransaction(
  hex: string,
): TransactionFields & { hash: string; from: string | undefined } {
  const { 1: data, 2: included, 3: signature } = envelope.parse(decodeStruct(bytesOf(hex)));
  const { 1: version, 2: chainId, 3: groupId, 4: blockLimit, 5: nonce, 6: to, 7: input, 8: abi } = data;
  const fields = { version, chainId, groupId, blockLimit, nonce, to, data: hexOf(input), abi };
  const hash = hashOf(fields);
  if (included.length > 0 && hexOf(included) !== hash)
    throw new Error("transaction hash mismatching, maybe transaction version not support.");
  return { ...fields, hash, from: signerOf(hash, signature) };
}

function bigEndian(value: number, size: number): Buffer {
  return bytesOf(
    BigInt.asUintN(size * 8, BigInt(value))
      .toString(16)
      .padStart(size * 2, "0"),
  );
}

function encodeField(tag: number, value: number | string | Buffer): Buffer {
  const field = (type: number, ...parts: Buffer[]) => Buffer.concat([Buffer.of((tag << 4) | type), ...parts]);
  if (typeof value === "number") return field(2, bigEndian(value, 4));
  if (typeof value === "string")
    return field(types.longText, bigEndian(Buffer.byteLength(value), 4), Buffer.from(value));
  return field(types.bytes, Buffer.of(0), encodeField(0, value.length), value);
}

function decodeStruct(input: Buffer): unknown {
  let offset = 0;
  const take = (size: number) => {
    if (size < 0 || offset + size > input.length) throw new RangeError("Tars data is truncated");
    offset += size;
    return input.subarray(offset - size, offset);
  };
  const value = (type: number): unknown => {
    if (type <= types.int64) return Number(BigInt.asIntN(8 << type, BigInt(hexOf(take(1 << type)))));
    if (type === types.zero) return 0;
    if (type === types.shortText) return take(take(1).readUInt8()).toString();
    if (type === types.longText) return take(take(4).readUInt32BE()).toString();
    if (type === types.bytes) return take(Number(value(take(2).readUInt8(1) & 15)));
    if (type === types.begin) return struct();
    throw new Error(`unexpected Tars type ${type}`);
  };
  const struct = () => {
    const fields: Record<number, unknown> = {};
    while (offset < input.length) {
      const head = take(1).readUInt8();
      if (head === types.end) break;
      fields[head >> 4] = value(head & 15);
    }
    return fields;
  };
  return struct();
}
