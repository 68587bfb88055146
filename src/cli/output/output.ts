import { writeSync } from "node:fs";
import { Socket } from "node:net";
import type { Writable } from "node:stream";

/** The exit status of the process, and its last message on standard error. */
export interface ExitResult {
  readonly status: number;
  readonly message?: string;
}

/**
 * Returns the exit status and message after a failed write to stdout. Status 0 becomes 2, because a truncated report
 * must not appear complete. A closed pipe (`| head`) is not a failure.
 */
export function exitAfterWriteError(status: number, { code, message }: NodeJS.ErrnoException): ExitResult {
  if (code === "EPIPE") return { status };
  return {
    status: status === 0 ? 2 : status,
    message: `consortium: the output could not be written: ${message}\n`,
  };
}

/**
 * Lets a command run to completion even if its output fails. The process then exits according to {@link exitAfterWriteError}.
 * A command that runs indefinitely must listen for errors on stdout.
 */
export function handleOutputErrors(): void {
  const { stdout, stderr } = process;
  let lost: Error | undefined;
  stdout.on("error", (error) => {
    lost ??= error;
  });
  // An error on stderr cannot be reported anywhere.
  stderr.on("error", () => {});
  // Wait for the exit: a pipe may close before its reader has consumed the last output.
  process.on("exit", (status) => {
    if (lost === undefined) return;
    const ending = exitAfterWriteError(status, lost);
    process.exitCode = ending.status;
    if (ending.message !== undefined) stderr.write(ending.message);
  });
  enforceFullWrites(stdout);
}

/**
 * Writes to files in a loop, because Node reports success when a full disk truncates a write. Pipes and terminals are
 * not affected.
 */
function enforceFullWrites(output: Writable & { readonly fd: number }): void {
  if (output instanceof Socket) return;
  output._write = (bytes: Buffer, _encoding, done) => {
    try {
      for (let at = 0; at < bytes.length;) at += writeSync(output.fd, bytes, at);
      done();
    } catch (error) {
      done(error instanceof Error ? error : new Error(String(error)));
    }
  };
}
