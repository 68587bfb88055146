import { lastLines, type ProcessResult, type RunOptions, tryRun } from "../../runtime/process.js";
import { root } from "../checkout.js";
import { UsageError } from "../cli-command.js";
import { toolEnvironment } from "../tool-environment.js";

/** Options for running the Pulumi CLI. */
export interface PulumiOptions extends Omit<RunOptions, "cwd"> {
  /** The project directory. Default: this checkout. */
  readonly folder?: string;
  /** The stack. Default: the selected one. */
  readonly stack?: string | undefined;
}

/** Runs the Pulumi CLI non-interactively. If the CLI fails, returns its exit code instead of throwing. */
export async function attemptPulumi(
  args: readonly string[],
  { folder = root, stack, env, ...options }: PulumiOptions,
): Promise<ProcessResult> {
  const argv = ["pulumi", ...args, ...(stack === undefined ? [] : ["--stack", stack])] as const;
  const result = await tryRun(argv, { ...options, cwd: folder, env: { ...pulumiEnvironment(), ...env } });
  const missing = "pulumi is not on the PATH. Install it, or run: npm run setup -- --only tools";
  return { ...result, stderr: result.stderr.replace("spawn pulumi ENOENT", missing) };
}

/** Like {@link attemptPulumi}, for a short command that only accesses the backend, such as `stack export`. */
export function callBackend(args: readonly string[], options: PulumiOptions): Promise<ProcessResult> {
  return attemptPulumi([...args, "--non-interactive"], { timeoutSeconds: 120, ...options });
}

/** Like {@link attemptPulumi}, but returns standard output. @throws UsageError when the CLI fails */
export async function runPulumi(args: readonly string[], options: PulumiOptions): Promise<string> {
  const { code, stdout, stderr } = await attemptPulumi(args, options);
  if (code !== 0)
    throw new UsageError(
      `pulumi ${args.join(" ")} failed (exit status ${code})\n${lastLines(`${stdout}\n${stderr}`, 8)}`,
    );
  return stdout;
}

/** Returns the environment for the checkout's backend and tools. Variables set by the user take precedence. */
function pulumiEnvironment(): Record<string, string> {
  const variables = Object.entries(toolEnvironment());
  return Object.fromEntries(variables.filter(([name]) => name === "PATH" || process.env[name] === undefined));
}

/** Matches Pulumi output that is not worth showing: refreshes and unchanged resources. */
const idle = /^@| (refresh|refreshing|unchanged) \(|^ *\S+:\S+:\S+ \S+ *$|^ *$/;

/** Like {@link runPulumi}, with its progress on stderr. */
export async function streamPulumi(
  options: PulumiOptions,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const onLine = (line: string) => {
    if (!idle.test(line)) process.stderr.write(`  ${line.trim()}\n`);
  };
  await runPulumi([...args, "--non-interactive", "--suppress-outputs"], { ...options, env, onLine });
}
