import { lastLines, type ProcessResult, type RunOptions, tryRun } from "../../runtime/process.js";
import { root } from "../checkout.js";
import { UsageError } from "../cli-command.js";
import { toolEnvironment } from "../tool-environment.js";

/** Options for running the Pulumi CLI. */
export interface PulumiOptions {
  /** The project directory. Default: this checkout. */
  readonly folder?: string;
  /** The stack. Default: the selected one. */
  readonly stack?: string | undefined;
  readonly timeoutSeconds?: number;
  /** Additional environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  readonly stdin?: string;
  /** Called with each line of output. */
  readonly onLine?: (line: string) => void;
}

/** Runs the Pulumi CLI non-interactively. If the CLI fails, returns its exit code instead of throwing. */
export function attemptPulumi(
  args: readonly string[],
  { folder = root, stack, timeoutSeconds, stdin, onLine, env }: PulumiOptions,
): Promise<ProcessResult> {
  const chosen = stack === undefined ? [] : ["--stack", stack];
  const options: RunOptions = {
    cwd: folder,
    env: { ...pulumiEnvironment(), ...env },
    ...(timeoutSeconds === undefined ? {} : { timeoutSeconds }),
    ...(stdin === undefined ? {} : { stdin }),
    ...(onLine ? { onLine } : {}),
  };
  return tryRun(["pulumi", ...args, ...chosen], options);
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
  const { PATH = "", ...rest } = toolEnvironment();
  const chosen = Object.keys(rest).filter((name) => process.env[name] === undefined);
  return { PATH, ...Object.fromEntries(chosen.map((name) => [name, rest[name] ?? ""])) };
}

/** Matches Pulumi output that is not worth showing: refreshes and unchanged resources. */
const idle = /^@| (refresh|refreshing|unchanged) \(|^ *\S+:\S+:\S+ \S+ *$|^ *$/;

/** Like {@link runPulumi}, with its progress on stderr. */
export async function streamPulumi(
  { stack, folder }: { readonly stack: string; readonly folder: string },
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  await runPulumi([...args, "--non-interactive", "--suppress-outputs"], {
    stack,
    folder,
    env,
    onLine(line) {
      if (!idle.test(line)) process.stderr.write(`  ${line.trim()}\n`);
    },
  });
}
