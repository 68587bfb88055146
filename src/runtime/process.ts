import { spawn } from "node:child_process";
import type { Readable } from "node:stream";
import { Lines } from "./lines.js";

/** The result of a finished process. `code` is 128 + signal number if a signal terminated it. */
export interface ProcessResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Options for running a program. `env` is added to the current environment. */
export interface RunOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly stdin?: string | Uint8Array | Readable;
  /** Receives standard output, which the result then lacks. It is ended with it. */
  readonly stdout?: NodeJS.WritableStream;
  readonly timeoutSeconds?: number;
  /** Terminates the program when aborted. */
  readonly signal?: AbortSignal | undefined;
  /** Called with each line of stdout and stderr as it arrives, e.g. to show progress. */
  readonly onLine?: (line: string) => void;
}

/** Returns the last `count` non-empty lines, indented by two spaces. */
export function lastLines(text: string, count: number): string {
  return text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .slice(-count)
    .map((line) => `  ${line}`)
    .join("\n");
}

/** Runs a program without a shell and collects its output. Returns status 127 if the program does not exist. */
export function tryRun(
  argv: readonly [string, ...string[]],
  options: RunOptions = {},
): Promise<ProcessResult> {
  const [program, ...args] = argv;
  const { stdin, timeoutSeconds, onLine } = options;
  return new Promise((resolve) => {
    const child = spawn(program, args, {
      cwd: options.cwd,
      signal: options.signal,
      env: { ...process.env, ...options.env },
      stdio: [stdin === undefined ? "ignore" : "pipe", "pipe", "pipe"],
    });
    // Avoid Node's `timeout` option, because it keeps this process alive if the program does not exist.
    const timer =
      timeoutSeconds === undefined ? undefined : setTimeout(() => child.kill(), timeoutSeconds * 1000);
    const output = { stdout: "", stderr: "" };
    const lines = new Lines(/[\r\n]/);
    if (options.stdout) child.stdout?.pipe(options.stdout);
    for (const stream of options.stdout ? (["stderr"] as const) : (["stdout", "stderr"] as const))
      child[stream]?.setEncoding("utf8").on("data", (text: string) => {
        output[stream] += text;
        if (onLine) for (const line of lines.push(text)) if (line.trim() !== "") onLine(line.trim());
      });
    child.on("error", (error) => {
      clearTimeout(timer);
      resolve({ code: 127, ...output, stderr: `${output.stderr}${error.message}\n` });
    });
    child.on("close", (code, signal) => {
      clearTimeout(timer);
      resolve({ code: code ?? (signal === "SIGKILL" ? 137 : 143), ...output });
    });
    if (stdin !== undefined && child.stdin) {
      // A process may exit before it has read all its input. Its exit status is still reported.
      child.stdin.on("error", () => undefined);
      if (typeof stdin === "string" || stdin instanceof Uint8Array) child.stdin.end(stdin);
      else stdin.pipe(child.stdin);
    }
  });
}

/** Like {@link tryRun}, but returns standard output. @throws Error with the last output lines unless the status is 0 */
export async function run(argv: readonly [string, ...string[]], options: RunOptions = {}): Promise<string> {
  const { code, stdout, stderr } = await tryRun(argv, options);
  if (code === 0) return stdout;
  throw new Error(`${argv.join(" ")}: exit status ${code}\n${lastLines(`${stdout}\n${stderr}`, 12)}`);
}
