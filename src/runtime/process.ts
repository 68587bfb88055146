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
  readonly timeoutSeconds?: number;
  /** Called with each line of stdout and stderr as it arrives, e.g. to show progress. */
  readonly onLine?: (line: string) => void;
}

/** A process exited with a non-zero status. The message includes its last output lines. */
class ProcessError extends Error {
  readonly finished: ProcessResult;

  constructor(argv: readonly string[], finished: ProcessResult) {
    const last = lastLines(`${finished.stdout}\n${finished.stderr}`, 12);
    super(`${argv.join(" ")}: exit status ${finished.code}\n${last}`);
    this.name = "ProcessError";
    this.finished = finished;
  }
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
  return new Promise((resolve) => {
    const child = spawn(program, args, {
      cwd: options.cwd,
      env: { ...process.env, ...options.env },
      stdio: [options.stdin === undefined ? "ignore" : "pipe", "pipe", "pipe"],
    });
    // Avoid Node's `timeout` option, because it keeps this process alive if the program does not exist.
    const { timeoutSeconds } = options;
    const timer =
      timeoutSeconds === undefined ? undefined : setTimeout(() => child.kill(), timeoutSeconds * 1000);
    let stdout = "";
    let stderr = "";
    const lines = lineSplitter(options.onLine);
    child.stdout?.setEncoding("utf8").on("data", (text: string) => {
      stdout += text;
      lines(text);
    });
    child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      stderr += text;
      lines(text);
    });
    child.on("error", (error) => {
      clearTimeout(timer);
      resolve({ code: 127, stdout, stderr: `${stderr}${error.message}\n` });
    });
    child.on("close", (code, signal) => {
      clearTimeout(timer);
      resolve({ code: code ?? (signal === "SIGKILL" ? 137 : 143), stdout, stderr });
    });
    const { stdin } = options;
    if (stdin !== undefined && child.stdin) {
      // A process may exit before it has read all its input. Its exit status is still reported.
      child.stdin.on("error", () => undefined);
      if (typeof stdin === "string" || stdin instanceof Uint8Array) child.stdin.end(stdin);
      else stdin.pipe(child.stdin);
    }
  });
}

/** Like {@link tryRun}, but throws {@link ProcessError} unless the status is 0. Returns standard output. */
export async function run(argv: readonly [string, ...string[]], options: RunOptions = {}): Promise<string> {
  const finished = await tryRun(argv, options);
  if (finished.code !== 0) throw new ProcessError(argv, finished);
  return finished.stdout;
}

function lineSplitter(onLine: ((line: string) => void) | undefined): (text: string) => void {
  const lines = new Lines(/[\r\n]/);
  return (text) => {
    if (!onLine) return;
    for (const line of lines.push(text)) if (line.trim() !== "") onLine(line.trim());
  };
}
