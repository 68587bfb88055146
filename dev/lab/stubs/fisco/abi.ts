/** The part of the Solidity ABI that the precompiled contracts need. All data is hex with `0x`. */
import { keccak_256 } from "@noble/hashes/sha3.js";

export const bytesOf = (hex: string): Buffer => Buffer.from(hex.replace(/^0x/, ""), "hex");
export const hexOf = (bytes: Uint8Array): string => `0x${Buffer.from(bytes).toString("hex")}`;
export const keccak = (bytes: Uint8Array): string => hexOf(keccak_256(bytes));

/** An argument: text (`string`), bytes (`bytes`), or a value of one word. */
export type Value = string | Uint8Array | number | boolean;

/** Returns the address of a precompiled contract. */
export function precompiled(number: number): string {
  return `0x${number.toString(16).padStart(40, "0")}`;
}

/** Encodes arguments or results: one word for each, then the length and content of each text. */
export function encodeValues(...values: readonly Value[]): string {
  let head = "";
  let tail = "";
  for (const value of values) {
    if (typeof value === "number" || typeof value === "boolean") head += word(value);
    else {
      const bytes = Buffer.from(value);
      head += word(values.length * 32 + tail.length / 2);
      tail += word(bytes.length) + bytes.toString("hex").padEnd(Math.ceil(bytes.length / 32) * 64, "0");
    }
  }
  return `0x${head}${tail}`;
}

/** Encodes a call of a method such as `remove(string)`. */
export function encodeCall(signature: string, ...values: readonly Value[]): string {
  return selectorOf(signature) + encodeValues(...values).slice(2);
}

/** Encoded values, read by position. Each method throws a RangeError if the data is truncated. */
export class Values {
  readonly #bytes: Buffer;

  constructor(hex: string) {
    this.#bytes = bytesOf(hex);
  }

  /** Reads a signed integer, or a boolean as 0 or 1. */
  number(position: number): number {
    return this.#word(position * 32);
  }

  address(position: number): string {
    return hexOf(this.#slice(position * 32 + 12, 20));
  }

  bytes(position: number): Buffer {
    const start = this.number(position);
    return this.#slice(start + 32, this.#word(start));
  }

  text(position: number): string {
    return this.bytes(position).toString("utf8");
  }

  #word(start: number): number {
    return Number(BigInt.asIntN(256, BigInt(hexOf(this.#slice(start, 32)))));
  }

  #slice(start: number, length: number): Buffer {
    if (start < 0 || length < 0 || start + length > this.#bytes.length)
      throw new RangeError("ABI data is truncated");
    return this.#bytes.subarray(start, start + length);
  }
}

/** A contract's methods by signature. */
export type Methods<Result> = Readonly<Record<string, (values: Values) => Result>>;

/** Runs the method that `input` selects. Returns undefined for an unknown method or truncated arguments. */
export function dispatch<Result>(input: string, methods: Methods<Result>): Result | undefined {
  const [, method] = Object.entries(methods).find(([name]) => input.startsWith(selectorOf(name))) ?? [];
  try {
    return method?.(new Values(input.slice(10)));
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function selectorOf(signature: string): string {
  return keccak(Buffer.from(signature)).slice(0, 10);
}

function word(value: number | boolean): string {
  return BigInt.asUintN(256, BigInt(value)).toString(16).padStart(64, "0");
}
