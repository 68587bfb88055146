/** The record layer of SM TLS (GB/T 38636, 6.3), with SM4-CBC and HMAC-SM3. */
import { createCipheriv, createDecipheriv, randomBytes, timingSafeEqual } from "node:crypto";
import type { Duplex } from "node:stream";
import { hmacSm3 } from "../../protocols/fisco/sm.js";
import { ByteQueue } from "../../runtime/bytes.js";

export const protocolVersion = Buffer.of(1, 1);

export const contentType = { changeCipherSpec: 20, alert: 21, handshake: 22, data: 23 } as const;

/** The standard's limits for the content of a record, and for an encrypted record. */
const maxContentBytes = 2 ** 14;
const maxRecordBytes = maxContentBytes + 2048;

const blockBytes = 16;
const macBytes = 32;

/** Returns the parts after their total length, which takes `width` bytes. */
export function withLength(width: number, ...parts: readonly Uint8Array[]): Buffer {
  const joined = Buffer.concat([Buffer.alloc(width), ...parts]);
  joined.writeUIntBE(joined.length - width, 0, width);
  return joined;
}

/** Protects the records of one direction. */
export class RecordCipher {
  readonly #macKey: Buffer;
  readonly #key: Buffer;
  #sequence = 0n;

  constructor(macKey: Buffer, key: Buffer) {
    this.#macKey = macKey;
    this.#key = key;
  }

  encrypt(type: number, content: Buffer): Buffer {
    const iv = randomBytes(blockBytes);
    const padding = blockBytes - (content.length % blockBytes);
    const plain = Buffer.concat([content, this.#mac(type, content), Buffer.alloc(padding, padding - 1)]);
    return Buffer.concat([iv, createCipheriv("sm4-cbc", this.#key, iv).setAutoPadding(false).update(plain)]);
  }

  /** @throws Error, the same for a wrong length, padding or MAC. The connection then ends, and with it these keys */
  decrypt(type: number, record: Buffer): Buffer {
    const corrupt = new Error("TLS: a record is corrupt");
    if (record.length % blockBytes !== 0 || record.length <= blockBytes + macBytes) throw corrupt;
    const decipher = createDecipheriv("sm4-cbc", this.#key, record.subarray(0, blockBytes));
    const plain = decipher.setAutoPadding(false).update(record.subarray(blockBytes));
    const last = plain.readUInt8(plain.length - 1);
    const end = Math.max(0, plain.length - last - 1 - macBytes);
    const content = plain.subarray(0, end);
    const expected = Buffer.concat([this.#mac(type, content), Buffer.alloc(last + 1, last)]);
    const found = plain.subarray(end);
    if (found.length !== expected.length || !timingSafeEqual(found, expected)) throw corrupt;
    return content;
  }

  #mac(type: number, content: Buffer): Buffer {
    const sequence = Buffer.alloc(8);
    sequence.writeBigUInt64BE(this.#sequence++);
    return hmacSm3(this.#macKey, sequence, Buffer.of(type), protocolVersion, withLength(2, content));
  }
}

/** Sends and receives records over a stream. Each direction is encrypted once it has a cipher. */
export class Records {
  outgoing: RecordCipher | undefined;
  incoming: RecordCipher | undefined;
  readonly #socket: Duplex;
  readonly #chunks: AsyncIterator<Buffer>;
  readonly #received = new ByteQueue();

  constructor(socket: Duplex) {
    this.#socket = socket;
    this.#chunks = socket[Symbol.asyncIterator]();
  }

  send(type: number, data: Buffer): void {
    // One write for all records of a flight. Otherwise a server that rejects the first breaks the pipe before its alert is read.
    this.#socket.cork();
    process.nextTick(() => this.#socket.uncork());
    for (let start = 0; start < data.length; start += maxContentBytes) {
      const content = data.subarray(start, start + maxContentBytes);
      const body = this.outgoing?.encrypt(type, content) ?? content;
      this.#socket.write(Buffer.concat([Buffer.of(type), protocolVersion, withLength(2, body)]));
    }
  }

  /**
   * Returns the content of the next record, or undefined if the server has closed the connection.
   * @throws Error for an alert, or for a record that is corrupt or of another type
   */
  async receive(expected: number): Promise<Buffer | undefined> {
    const header = await this.#take(5);
    if (!header) return undefined;
    const type = header.readUInt8(0);
    const length = header.readUInt16BE(3);
    const isKnown = type === contentType.alert || header.subarray(1, 3).equals(protocolVersion);
    if (!isKnown || length === 0 || length > maxRecordBytes) throw new Error("TLS: not a record of SM TLS");
    const body = await this.#take(length);
    if (!body) throw new Error("TLS: the connection was closed within a record");
    const content = this.incoming?.decrypt(type, body) ?? body;
    if (type === expected) return content;
    if (type !== contentType.alert) throw new Error(`TLS: unexpected record of type ${type}`);
    const [, alert = -1] = content;
    if (alert === 0) return undefined;
    throw new Error(`TLS: the server sent the alert ${alerts[alert] ?? alert}`);
  }

  async #take(count: number): Promise<Buffer | undefined> {
    while (this.#received.length < count) {
      const { value, done } = await this.#chunks.next();
      if (done) return undefined;
      this.#received.push(value);
    }
    return this.#received.take(count);
  }
}

/** The alerts that an operator may meet (RFC 5246, 7.2). */
const alerts: Readonly<Record<number, string>> = {
  40: "handshake failure",
  42: "bad certificate",
  45: "certificate expired",
  48: "unknown CA",
  51: "decrypt error",
  70: "protocol version",
};
