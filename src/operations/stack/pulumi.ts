import { readdir, rm, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { acceptVariable } from "../../actions/risks.js";
import { type ProcessResult, type RunOptions, tryRun } from "../../runtime/process.js";
import { componentType } from "../../state/component.js";
import { UsageError } from "../errors.js";
import { withPassphrase } from "./passphrase.js";
import { failureOf, showProgress } from "./pulumi-output.js";

/** Options for running the Pulumi CLI. */
export interface PulumiOptions extends Omit<RunOptions, "cwd"> {
  /** The project directory. */
  readonly folder: string;
  /** The stack. Default: the selected one. */
  readonly stack?: string | undefined;
  /** Limits updates to the `Consortium` component, so that the program's other resources are not changed. */
  readonly component?: true;
  /** The stack file, if it is not the stack's default one. */
  readonly configFile?: string;
  /** The URNs that updates and refreshes skip. */
  readonly excluded?: readonly string[];
  /** The value of `CONSORTIUM_ACCEPT`. Default: the operator's. */
  readonly acceptance?: string;
}

/** The error for a missing Pulumi CLI. */
const pulumiMissing = "pulumi is not on the PATH. Install it: https://www.pulumi.com/docs/install/";

/** Runs the Pulumi CLI non-interactively. If the CLI fails, returns its exit code instead of throwing. */
export async function attemptPulumi(
  args: readonly string[],
  { folder, stack, component, configFile, excluded = [], acceptance, ...options }: PulumiOptions,
): Promise<ProcessResult> {
  const runsEngine = ["up", "preview", "refresh", "destroy"].includes(args[0] ?? "");
  const updates = runsEngine && !args.includes("--target");
  const argv = [
    "pulumi",
    ...args,
    ...(configFile !== undefined && runsEngine ? ["--config-file", configFile] : []),
    // Pulumi refuses --target together with --exclude, which then lists the program's resources instead.
    ...(component && updates && excluded.length === 0 ? ["--target", `**${componentType}**`] : []),
    ...(updates ? excluded.flatMap((urn) => ["--exclude", urn]) : []),
    ...(stack === undefined ? [] : ["--stack", stack]),
  ] as const;
  const env = { ...options.env, ...(acceptance && { [acceptVariable]: acceptance }) };
  const attempt = () =>
    withPassphrase(
      () => tryRun(argv, { ...options, env, cwd: folder }),
      ({ code, stderr }) => (code === 0 ? "" : stderr),
    );
  let result = await attempt();
  if (args[0] === "stack" && result.code !== 0 && result.stderr.includes("failed to load checkpoint: EOF")) {
    // If this fails, the next attempt reports Pulumi's error.
    await removeEmptyAttributes(folder).catch(() => {});
    result = await attempt();
  }
  return { ...result, stderr: result.stderr.replace("spawn pulumi ENOENT", pulumiMissing) };
}

/**
 * Repairs a file backend after Pulumi was killed. Pulumi replaces a checkpoint atomically, but rewrites the optional
 * `.attrs` file beside it in place, and cannot read the checkpoint while that file is empty.
 */
async function removeEmptyAttributes(folder: string): Promise<void> {
  const backend = await fileBackend(folder);
  if (backend === undefined) return;
  const stacks = join(backend, "stacks");
  for (const name of await readdir(stacks, { recursive: true })) {
    const file = join(stacks, name);
    if (name.endsWith(".attrs") && (await stat(file)).size === 0) await rm(file, { force: true });
  }
}

/** Returns the `.pulumi` directory of a project's backend, or undefined if that is not a directory. @throws Error */
export async function fileBackend(folder: string): Promise<string | undefined> {
  const { url } = JSON.parse((await callBackend(["whoami", "--json"], { folder })).stdout) as { url: string };
  const [, path] = /^file:\/\/([^?]*)/.exec(url) ?? [];
  return path === undefined ? undefined : resolve(folder, path.replace(/^~/, homedir), ".pulumi");
}

/** Like {@link attemptPulumi}, for a short command that only accesses the backend, such as `stack export`. */
export function callBackend(args: readonly string[], options: PulumiOptions): Promise<ProcessResult> {
  return attemptPulumi([...args, "--non-interactive"], { timeoutSeconds: 120, ...options });
}

/** Like {@link attemptPulumi}, but returns standard output. @throws UsageError when the CLI fails */
export async function runPulumi(args: readonly string[], options: PulumiOptions): Promise<string> {
  const result = await attemptPulumi(args, options);
  if (result.code !== 0)
    throw new UsageError(
      `pulumi ${args.join(" ").replace(/( --target \S+)+/, " --target …")} failed (exit status ${result.code})\n${failureOf(result)}`,
    );
  return result.stdout;
}

/** Like {@link runPulumi}, with its progress on stderr. */
export async function streamPulumi(options: PulumiOptions, args: readonly string[]): Promise<void> {
  await runPulumi([...args, "--non-interactive", "--suppress-outputs"], { ...options, onLine: showProgress });
}
