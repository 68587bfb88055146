/*
 * Encodes the Kafka protocol requests that gates need, in versions that Kafka 1.0 to 3.9 support. A client library is
 * unsuitable, because it chooses the broker itself, whereas a gate must query each broker for its own view.
 */

const clientId = "consortium-gate";

/** Builds a length-prefixed request. */
export function encodeRequest(
  { key, version }: { readonly key: number; readonly version: number },
  correlation: number,
  body: Buffer,
): Buffer {
  const head = Buffer.alloc(14);
  head.writeInt16BE(key, 4);
  head.writeInt16BE(version, 6);
  head.writeInt32BE(correlation, 8);
  head.writeInt16BE(clientId.length, 12);
  const request = Buffer.concat([head, Buffer.from(clientId), body]);
  request.writeInt32BE(request.length - 4, 0);
  return request;
}

/** Encodes a length-prefixed array. */
export function encodeArray(elements: readonly Buffer[]): Buffer {
  return Buffer.concat([int32(elements.length), ...elements]);
}

/** Encodes a length-prefixed string. */
export function encodeString(text: string): Buffer {
  const bytes = Buffer.from(text);
  const length = Buffer.alloc(2);
  length.writeInt16BE(bytes.length);
  return Buffer.concat([length, bytes]);
}

/** Encodes the length of a string or array in a flexible version (KIP-482): length + 1 as an unsigned varint. */
export function compactLength(length: number): Buffer {
  const bytes: number[] = [];
  let rest = length + 1;
  for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

/** Encodes a 32-bit integer. */
export function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** Returns the total length of a response from its first 4 bytes, or undefined until they have arrived. */
export function responseLength(start: Buffer): number | undefined {
  return start.length < 4 ? undefined : 4 + start.readInt32BE(0);
}

/**
 * Returns a reader for the fields of a length-prefixed response.
 * @throws Error when it is incomplete or belongs to another request.
 */
export function responseTo(correlation: number, bytes: Buffer): Reader {
  if (bytes.length < (responseLength(bytes) ?? 4))
    throw new Error("closed the connection before its response was complete");
  const read = new Reader(bytes.subarray(4, responseLength(bytes)));
  if (read.int32() !== correlation) throw new Error("responded to a different request");
  return read;
}

/** Reads the fields of a response sequentially. */
export class Reader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  int8(): number {
    this.#at += 1;
    return this.#bytes.readInt8(this.#at - 1);
  }

  int16(): number {
    this.#at += 2;
    return this.#bytes.readInt16BE(this.#at - 2);
  }

  int32(): number {
    this.#at += 4;
    return this.#bytes.readInt32BE(this.#at - 4);
  }

  int64(): number {
    this.#at += 8;
    return Number(this.#bytes.readBigInt64BE(this.#at - 8));
  }

  /** See {@link compactLength}. -1 means null. */
  compactLength(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.int8();
      value |= (byte & 0x7f) << shift;
      if (byte >= 0) return value - 1;
    }
  }

  compactString(): string | undefined {
    return this.#text(this.compactLength());
  }

  string(): string | undefined {
    return this.#text(this.int16());
  }

  /** A string of ZooKeeper's protocol, whose length has 4 bytes. */
  longString(): string | undefined {
    return this.#text(this.int32());
  }

  #text(length: number): string | undefined {
    if (length < 0) return undefined;
    this.#at += length;
    return this.#bytes.toString("utf8", this.#at - length, this.#at);
  }

  array<T>(element: () => T): T[] {
    return Array.from({ length: Math.max(0, this.int32()) }, element);
  }
}
