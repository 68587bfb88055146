import { limits } from "../limits.js";
import { SshError } from "./errors.js";
import type { ExecOptions, ExecResult } from "./types.js";

/** The output of one command, collected up to the limit of {@link limits}. */
export class CollectedOutput {
  readonly #stdout: Buffer[] = [];
  readonly #stderr: Buffer[] = [];
  readonly #server: string;
  #bytes = 0;

  /** @param server the server's name in messages */
  constructor(server: string) {
    this.#server = server;
  }

  /** @throws SshError if the output exceeds the limit */
  stdout(chunk: Buffer): void {
    this.#stdout.push(this.#counted(chunk));
  }

  /** @throws SshError as for `stdout` */
  stderr(chunk: Buffer): void {
    this.#stderr.push(this.#counted(chunk));
  }

  /** Returns the collected output, decoded as UTF-8. */
  text(): Pick<ExecResult, "stdout" | "stderr"> {
    return { stdout: Buffer.concat(this.#stdout).toString(), stderr: Buffer.concat(this.#stderr).toString() };
  }

  #counted(chunk: Buffer): Buffer {
    this.#bytes += chunk.length;
    if (this.#bytes <= limits.outputBytes) return chunk;
    this.#stdout.length = 0;
    this.#stderr.length = 0;
    throw new SshError(
      "output",
      `${this.#server}: the command wrote more than ${limits.outputBytes / 1024 / 1024} MiB and was stopped. This much output is unexpected: check what is running on that server`,
    );
  }
}

/** The receivers of a command's output. A returned promise applies backpressure. */
export type Sinks = Readonly<Record<"stdout" | "stderr", (chunk: Buffer) => unknown>>;

/** Routes each stream to the caller's callback, or otherwise to the buffer. */
export function sinksOf({ onStdout, onStderr }: ExecOptions, collected: CollectedOutput): Sinks {
  return {
    stdout: onStdout ?? ((chunk) => collected.stdout(chunk)),
    stderr: onStderr ?? ((chunk) => collected.stderr(chunk)),
  };
}
