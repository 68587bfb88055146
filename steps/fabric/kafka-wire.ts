/*
 * Requests of Kafka's protocol that a gate needs, in versions that Kafka 1.0 to 3.9 speak. A client library asks
 * whichever broker it likes and follows names; a gate asks each broker what that broker itself sees.
 */

const clientId = "consortium-gate";

/** A request with its length as prefix. */
export function requestOf(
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

/** An array in a request: its length, then its elements. */
export function arrayOf(elements: readonly Buffer[]): Buffer {
  return Buffer.concat([int32(elements.length), ...elements]);
}

/** Text with its length as prefix. */
export function textOf(text: string): Buffer {
  const bytes = Buffer.from(text);
  const length = Buffer.alloc(2);
  length.writeInt16BE(bytes.length);
  return Buffer.concat([length, bytes]);
}

/** The length before a text or an array in a request of a flexible version (KIP-482): one more, seven bits a byte. */
export function compactLength(length: number): Buffer {
  const bytes: number[] = [];
  let rest = length + 1;
  for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

/** A number of 32 bits. */
export function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** Length of the whole response, from its first bytes; undefined as long as there are fewer than 4. */
export function responseLength(start: Buffer): number | undefined {
  return start.length < 4 ? undefined : 4 + start.readInt32BE(0);
}

/**
 * The fields of a response with its length as prefix.
 * @throws Error when it is incomplete or belongs to another request.
 */
export function responseTo(correlation: number, bytes: Buffer): Reader {
  if (bytes.length < (responseLength(bytes) ?? 4))
    throw new Error("closed the connection before its answer was complete");
  const read = new Reader(bytes.subarray(4, responseLength(bytes)));
  if (read.int32() !== correlation) throw new Error("answered another request");
  return read;
}

/** Reads the fields of a response one after the other. */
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

  /** See {@link compactLength}. -1 stands for null. */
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

  #text(length: number): string | undefined {
    if (length < 0) return undefined;
    this.#at += length;
    return this.#bytes.toString("utf8", this.#at - length, this.#at);
  }

  array<T>(element: () => T): T[] {
    return Array.from({ length: Math.max(0, this.int32()) }, element);
  }
}
