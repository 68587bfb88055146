import { appendFileSync } from "node:fs";
import type { EventArguments } from "../actions/records/record-store.js";
import { caller } from "../runtime/caller.js";
import { type OperationEvent, openEventFile } from "./event-file.js";
import type { StackRef } from "./stack/stack-ref.js";
import { firstLine } from "./text/lines.js";

/** A command invocation, as recorded in the audit log. */
export interface AuditEntry {
  readonly command: string;
  /** Selection and options, without secrets. */
  readonly arguments: EventArguments;
}

/**
 * Runs `work` and appends one line to the stack's audit log, even if it fails or is interrupted.
 * @param work receives the entry's time, and returns the exit status
 * @returns the result of `work`
 * @throws UsageError before `work` starts, if the log cannot be written. Errors from `work` are rethrown.
 */
export async function recordEvent<Status extends number>(
  stackRef: Pick<StackRef, "file" | "label">,
  act: AuditEntry,
  work: (time: string) => Promise<Status>,
): Promise<Status> {
  const file = await openEventFile(stackRef);
  const begun = Date.now();
  const time = new Date(begun).toISOString();
  const write = (result: string) => {
    const event: OperationEvent = {
      time,
      ...caller(),
      stack: stackRef.label,
      command: act.command,
      arguments: act.arguments,
      result,
      seconds: Math.round((Date.now() - begun) / 100) / 10,
    };
    // A single write with O_APPEND, so that lines of concurrent commands do not interleave. It is synchronous,
    // because a signal may terminate the process.
    appendFileSync(file, `${JSON.stringify(event)}\n`, { mode: 0o600 });
  };
  const forget = onInterrupt((signal) => write(`interrupted by ${signal}`));
  try {
    const status = await work(time);
    write(status === 0 ? "done" : `exit status ${status}`);
    return status;
  } catch (error) {
    write(`failed: ${firstLine(error)}`);
    throw error;
  } finally {
    forget();
  }
}

const interrupts = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Calls `notify` when a signal is about to terminate the process, unless the command handles the signal itself. */
function onInterrupt(notify: (signal: string) => void): () => void {
  const listeners = interrupts.map((signal) => {
    const listener = () => {
      if (process.listenerCount(signal) > 1) return;
      notify(signal);
      forget();
      process.kill(process.pid, signal);
    };
    process.on(signal, listener);
    return { signal, listener };
  });
  const forget = () => {
    for (const { signal, listener } of listeners) process.off(signal, listener);
  };
  return forget;
}
