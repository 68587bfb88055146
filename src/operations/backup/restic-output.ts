/** Reads what restic prints beside a volume, and reports its progress. */

import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { Lines } from "../../runtime/lines.js";
import { lastLines } from "../../runtime/process.js";
import { Meter } from "../../runtime/progress.js";
import { logProgress } from "../../runtime/scope.js";

const silentSeconds = 30;

/** A server chooses how much it prints. */
const keptCharacters = 16 * 1024;

/** Follows one run of `restic --json` until it is disposed. */
export class ResticOutput implements Disposable {
  summary: unknown;
  /** The end of standard error. */
  stderr = "";
  readonly #name: string;
  readonly #lines = new Lines();
  // restic prints no status while it opens a repository, and retries a failing one for 15 minutes.
  readonly #timer = setInterval(() => this.#reportSilence(), silentSeconds * 1000);
  #meter: Meter | undefined;
  #progress = { bytes: 0, at: Date.now() };

  /** @param name of the service */
  constructor(name: string) {
    this.#name = name;
  }

  readonly onStdout = (chunk: Buffer): void => {
    for (const message of this.#lines.push(String(chunk)).map(parseJsonFields)) {
      const bytes = Number(message.bytes_done ?? message.bytes_restored ?? 0);
      if (bytes > this.#progress.bytes) this.#progress = { bytes, at: Date.now() };
      if (message.message_type === "summary") this.summary = message;
      else if (Number(message.seconds_elapsed) >= 10) {
        const [done = 0, total = 0] = [bytes, Number(message.total_bytes ?? 0)].map((one) =>
          Math.floor(one / 1024 ** 2),
        );
        this.#meter ??= new Meter(done, total);
        this.#meter.update(done, total);
        logProgress(`${this.#name}: ${done} of ${total} MiB${this.#meter.estimate("MiB")}`);
      }
    }
  };

  readonly onStderr = (chunk: Buffer): void => {
    this.stderr = (this.stderr + String(chunk)).slice(-keptCharacters);
  };

  #reportSilence(): void {
    const seconds = Math.round((Date.now() - this.#progress.at) / 1000);
    if (seconds < silentSeconds) return;
    const cause = lastLines(this.stderr, 1).trim() || "it has reported no error";
    logProgress(`${this.#name}: restic has made no progress for ${seconds} s, and keeps trying: ${cause}`);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}
