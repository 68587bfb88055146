import { type Command, CommanderError } from "commander";
import { LeaseError } from "../actions/records/record-store.js";
import { StaleStateError } from "../actions/revision.js";
import { SignerError } from "../actions/signer-error.js";
import { renderFindingsAsJson } from "../config/findings.js";
import { ConfigurationError } from "../config/load.js";
import { UsageError } from "../operations/errors.js";
import type { EarlyExport } from "../operations/stack/state.js";
import { quotedText } from "../operations/text/lines.js";
import { ClusterError } from "../runtime/kubernetes/errors.js";
import { sanitizeStream } from "../runtime/sanitize-stream.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { StatusError } from "../state/records.js";
import { handleOutputErrors } from "./output/output.js";
import { createProgram } from "./program.js";

/** Runs the command that the process's arguments name, and sets the exit status. */
export async function runProgram(early: EarlyExport | undefined): Promise<void> {
  handleOutputErrors();
  sanitizeStream(process.stdout);
  sanitizeStream(process.stderr);
  const program = createProgram((status) => {
    process.exitCode = status;
  }, early);
  let called: Command | undefined;
  program.hook("preAction", (_program, command) => {
    called = command;
  });
  try {
    await program.parseAsync();
  } catch (error) {
    process.exitCode = report(error, called);
  }
}

/** Prints the error once and returns the exit status. */
function report(error: unknown, called: Command | undefined): number {
  // Commander has already written its message. Exit code 0 is --help.
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
  if (
    [UsageError, ClusterError, LeaseError, SignerError, StaleStateError, StatusError].some(
      (type) => error instanceof type,
    )
  ) {
    process.stderr.write(`consortium: ${quotedText(messageOf(error))}\n`);
    return error instanceof StaleStateError ? 1 : 2;
  }
  if (error instanceof ConfigurationError) {
    process.stderr.write(`consortium: ${error.message}\n`);
    if (printsJson(called)) process.stdout.write(`${renderFindingsAsJson(error.findings)}\n`);
    return 1;
  }
  const message = quotedText(messageOf(error));
  const trace = error instanceof Error ? error.stack?.replace(error.message, () => message) : undefined;
  process.stderr.write(`consortium: ${trace ?? message}\n`);
  return 2;
}

/** Checks whether the command prints JSON. */
function printsJson(command: Command | undefined): boolean {
  const { json, format } = command?.opts<{ json?: true; format?: string }>() ?? {};
  return json === true || format === "json";
}
