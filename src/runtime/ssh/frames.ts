import type { Writable } from "node:stream";
import { ByteQueue } from "../bytes.js";

/** Size of the header (kind and length) before each frame. */
const headBytes = 5;

/** Kinds of frames on a broker connection that runs a command. */
export const frame = {
  /** client → server: bytes for standard input */
  stdin: 0,
  /** client → server: end of standard input */
  stdinEnd: 1,
  /** server → client: bytes of standard output */
  stdout: 3,
  /** server → client: bytes of standard error */
  stderr: 4,
  /** server → client: the final frame, with JSON `{code}` or `{failure, message}` */
  exit: 5,
} as const;

/** One frame: a kind and its bytes. */
export interface Frame {
  readonly kind: number;
  readonly payload: Buffer;
}

/**
 * Writes a frame: kind (1 byte), length (4 bytes, big endian), payload. Returns false when the writer should wait for
 * "drain".
 */
export function writeFrame(to: Writable, kind: number, payload: Uint8Array = new Uint8Array()): boolean {
  const head = Buffer.alloc(headBytes);
  head.writeUInt8(kind, 0);
  head.writeUInt32BE(payload.length, 1);
  return to.write(Buffer.concat([head, payload]));
}

/** Splits a byte stream into frames, regardless of chunk boundaries. */
export class FrameReader {
  readonly #bytes = new ByteQueue();

  /** Returns the frames that this chunk completes. */
  push(piece: Buffer): Frame[] {
    this.#bytes.push(piece);
    const frames: Frame[] = [];
    while (this.#bytes.length >= headBytes) {
      const head = this.#bytes.first(headBytes);
      const kind = head.readUInt8(0);
      const whole = this.#bytes.take(headBytes + head.readUInt32BE(1));
      if (whole === undefined) break;
      frames.push({ kind, payload: whole.subarray(headBytes) });
    }
    return frames;
  }
}

/**
 * Reads the first line of a stream and leaves the rest unread. Afterwards the stream is neither flowing nor paused,
 * because Node's HTTP client does not read from a stream that was explicitly paused.
 * @throws Error if the stream ends first.
 */
export function readLine(from: import("node:net").Socket): Promise<string> {
  return new Promise((resolve, reject) => {
    let observed = Buffer.alloc(0);
    const stop = () => {
      from.off("readable", readable);
      from.off("error", failed);
      from.off("close", ended);
      from.off("end", ended);
    };
    const failed = (error: Error) => {
      stop();
      reject(error);
    };
    const ended = () => failed(new Error("the connection ended before its first line"));
    const readable = () => {
      for (let piece: Buffer | null = from.read(); piece !== null; piece = from.read()) {
        observed = Buffer.concat([observed, piece]);
        const newline = observed.indexOf(10);
        if (newline >= 0) {
          stop();
          const rest = observed.subarray(newline + 1);
          if (rest.length > 0) from.unshift(rest);
          // Node removes the listener at the end of this tick.
          setImmediate(() => resolve(observed.subarray(0, newline).toString()));
          return;
        }
        if (observed.length > 1 << 20) failed(new Error("the first line is longer than 1 MiB"));
      }
    };
    from.on("readable", readable);
    from.on("error", failed);
    from.on("close", ended);
    from.on("end", ended);
  });
}
