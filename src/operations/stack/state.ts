/** Reads and writes a stack's state with the Pulumi CLI. */

import { scaled } from "../../runtime/limits.js";
import { lastLines, type ProcessResult } from "../../runtime/process.js";
import { outputsOf, type StateExport, versionOf } from "../../state/export.js";
import { requireFormat } from "../../state/format.js";
import { StateLockedError, UsageError } from "../errors.js";
import { callBackend, runPulumi } from "./pulumi.js";
import type { StackRef } from "./stack-ref.js";
import type { Secrets } from "./state-cache.js";

async function runExport(stackRef: StackRef, secrets: Secrets, timeoutSeconds: number): Promise<StateExport> {
  const args = [
    "stack",
    "export",
    ...(secrets === "decrypted" ? ["--show-secrets"] : []),
    "--non-interactive",
  ];
  return parseExport(stackRef, await runPulumi(args, { ...stackRef, timeoutSeconds }));
}

function cachedExport(stackRef: StackRef, secrets: Secrets, timeoutSeconds: number): Promise<StateExport> {
  const run = () => runExport(stackRef, secrets, timeoutSeconds);
  return stackRef.cache?.read(secrets, run) ?? run();
}

function parseExport(stackRef: StackRef, printed: string): StateExport {
  const state = JSON.parse(printed) as StateExport;
  requireFormat(state, `the state of stack ${stackRef.stack}`);
  return state;
}

/** Exports the stack's state with its secrets encrypted. @throws UsageError when it cannot be read */
export async function exportState(stackRef: StackRef, timeoutSeconds = 120): Promise<StateExport> {
  return stackRef.state ?? cachedExport(stackRef, "encrypted", timeoutSeconds);
}

/** Like {@link exportState}, but never returns an earlier export. */
export function exportAgain(stackRef: StackRef): Promise<StateExport> {
  return runExport(stackRef, "encrypted", 120);
}

/** Exports the state with its secrets in plain text, in memory only. @throws UsageError when it cannot be read */
export async function exportDecrypted(stackRef: StackRef, timeoutSeconds = 120): Promise<StateExport> {
  return stackRef.decrypted ?? cachedExport(stackRef, "decrypted", timeoutSeconds);
}

/**
 * Returns a stack whose state and outputs are read with one start of the Pulumi CLI. The state is decrypted if
 * possible, so use it only in commands that neither print nor store it.
 */
export function withSharedState(stackRef: StackRef, timeoutSeconds = scaled(20)): StackRef {
  if (stackRef.decrypted && stackRef.state) return stackRef;
  const decrypted = exportDecrypted(stackRef, scaled(30));
  const state = decrypted.catch(() => exportState(stackRef, timeoutSeconds));
  // The readers report the failure.
  state.catch(() => {});
  return { ...stackRef, state, decrypted };
}

/** An export that began before the command line was parsed, with the options that it has assumed. */
export interface EarlyExport {
  readonly stack: string | undefined;
  readonly cwd: string | undefined;
  readonly secrets: Secrets;
  readonly result: Promise<ProcessResult>;
}

/** Makes an early export the state of all reads. A failed one is repeated, which prompts for a passphrase or reports the cause. */
export function withEarlyExport(stackRef: StackRef, { secrets, result }: EarlyExport): StackRef {
  const state = result.then(({ code, stdout }) => {
    if (code === 0) return parseExport(stackRef, stdout);
    return secrets === "decrypted"
      ? exportDecrypted(stackRef, scaled(30))
      : exportState(stackRef, scaled(20));
  });
  // The readers report the failure.
  state.catch(() => {});
  return secrets === "decrypted"
    ? withSharedState({ ...stackRef, decrypted: state })
    : { ...stackRef, state };
}

/** Reads a stack output with its secrets decrypted. @throws UsageError when the stack or the output cannot be read */
export async function readOutput<Output>(
  stackRef: StackRef,
  name: string,
  timeoutSeconds = 120,
): Promise<Output> {
  const shared = await stackRef.state?.then((state) => outputsOf(state)[name]).catch(() => undefined);
  if (shared !== undefined) return shared as Output;
  // A component's outputs are not among the stack outputs unless its program exports them.
  const args = stackRef.component ? ["stack", "export"] : ["stack", "output", name, "--json"];
  const done = await callBackend([...args, "--show-secrets"], { ...stackRef, timeoutSeconds });
  const printed = done.code === 0 ? JSON.parse(done.stdout) : undefined;
  const output = printed && stackRef.component ? outputsOf(printed)[name] : printed;
  if (output === undefined)
    throw new UsageError(
      `cannot read the output "${name}" of stack ${stackRef.stack}${done.code === 0 || /does not have output|no stack named/.test(done.stderr) ? "; run pulumi up first" : ""}\n${lastLines(done.stderr, 5)}`,
    );
  return output as Output;
}

/**
 * Reads the stack's state again, and stores the result of `edit` unless that is undefined. No other code writes the
 * state. Pulumi has no conditional write, but the write fails while an update runs. An update that ends between the read
 * and the write then counts as killed. It stores its keys before its revision, so a state without them is refused as stale.
 * @param validated the state that the command's checks and prompt were based on, if the edit depends on them
 * @throws UsageError if the state differs from `validated`, or cannot be written
 */
export async function editState(
  stackRef: StackRef,
  edit: (current: StateExport) => StateExport | undefined,
  validated?: StateExport,
): Promise<void> {
  const current = await exportAgain(stackRef);
  if (validated && versionOf(validated) !== versionOf(current))
    throw new UsageError(
      "the state has changed since this command started, and was not overwritten. Run the command again",
    );
  const edited = edit(current);
  if (!edited) return;
  const stdin = JSON.stringify(edited);
  const { code, stdout, stderr } = await callBackend(["stack", "import"], { ...stackRef, stdin });
  if (code !== 0 && /currently locked|update is currently in progress/.test(stderr))
    throw new StateLockedError();
  if (code !== 0) throw new UsageError(`the state could not be written and is unchanged\n${stdout}${stderr}`);
}
