import { Duplex } from "node:stream";
import type { ClientChannel } from "ssh2";

/**
 * Wraps a forwarding channel so that it closes immediately when destroyed, like a local socket. ssh2's own stream
 * closes only after the server confirms, and a hung server never confirms.
 */
export class ChannelStream extends Duplex {
  readonly #channel: ClientChannel;
  #closed = false;
  #silence: NodeJS.Timeout | undefined;
  /** Completes the pending write or `end` call. */
  #written: () => void = () => {};

  constructor(channel: ClientChannel) {
    super();
    this.#channel = channel;
    channel.on("data", (chunk: Buffer) => {
      this.#silence?.refresh();
      if (!this.push(chunk)) channel.pause();
    });
    channel.once("end", () => this.push(null));
    channel.on("error", (error: Error) => this.destroy(error));
    channel.once("close", () => {
      this.#closed = true;
      // The channel is closed, so the pending write would never complete.
      this.#written();
      this.end();
    });
  }

  /** Emits "timeout" after this period of inactivity, like a socket. 0 disables it. */
  setTimeout(milliseconds: number): this {
    clearTimeout(this.#silence);
    this.#silence =
      milliseconds === 0 ? undefined : setTimeout(() => this.emit("timeout"), milliseconds).unref();
    return this;
  }

  override _read(): void {
    this.#channel.resume();
  }

  override _write(chunk: Buffer, encoding: BufferEncoding, done: () => void): void {
    this.#silence?.refresh();
    this.#written = once(done);
    if (this.#closed) this.#written();
    else this.#channel.write(chunk, encoding, this.#written);
  }

  override _final(done: () => void): void {
    this.#written = once(done);
    if (this.#closed) this.#written();
    else this.#channel.end(this.#written);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    clearTimeout(this.#silence);
    this.#channel.destroy();
    // Discard the remaining data, so that the channel can close.
    this.#channel.removeAllListeners("data").resume();
    done(error);
  }
}

function once(act: () => void): () => void {
  let over = false;
  return () => {
    if (!over) act();
    over = true;
  };
}
