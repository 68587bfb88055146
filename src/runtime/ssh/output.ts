import { limits } from "../limits.js";
import { SshError } from "./errors.js";
import type { ExecOptions, ExecResult } from "./types.js";

/** The receivers of a command's output. A returned promise applies backpressure. */
export interface OutputSinks {
  stdout(chunk: Buffer): unknown;
  stderr(chunk: Buffer): unknown;
  /** Returns the collected output, decoded as UTF-8. */
  text(): Pick<ExecResult, "stdout" | "stderr">;
}

/**
 * Routes each stream to the caller's callback, or otherwise collects it. A receiver throws SshError if the collected
 * output exceeds `limits.outputBytes`.
 * @param server the server's name in messages
 */
export function outputSinks({ onStdout, onStderr }: ExecOptions, server: string): OutputSinks {
  const stdout: Buffer[] = [];
  const stderr: Buffer[] = [];
  let bytes = 0;
  const collectInto = (chunks: Buffer[]) => (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes <= limits.outputBytes) return void chunks.push(chunk);
    stdout.length = 0;
    stderr.length = 0;
    throw new SshError(
      "output",
      `${server}: the command wrote more than ${limits.outputBytes / 1024 / 1024} MiB and was stopped. This much output is unexpected: check what is running on that server`,
    );
  };
  return {
    stdout: onStdout ?? collectInto(stdout),
    stderr: onStderr ?? collectInto(stderr),
    text: () => ({ stdout: Buffer.concat(stdout).toString(), stderr: Buffer.concat(stderr).toString() }),
  };
}
