import { appendFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import type { LabStack } from "../e2e/support/stack.js";

/** The trigger and signal for interrupting a command. */
export interface InterruptOptions {
  /** Called for each output line until it returns true. */
  readonly when: (line: string) => boolean;
  /** Milliseconds between that line and the signal. */
  readonly delayMs: number;
  /**
   * `kill`: SIGKILL to the process only, like the OOM killer; its children keep running.
   * `ctrl-c`: SIGINT to the whole process group, as a terminal does.
   */
  readonly how: "kill" | "ctrl-c";
}

/** The result of a command that was interrupted or exited earlier. */
export interface InterruptedRun {
  readonly text: string;
  /** The line that triggered the interruption. Undefined if the command exited earlier. */
  readonly at?: string;
  /** Exit status. Null after a kill. */
  readonly code: number | null;
  readonly seconds: number;
  /** Seconds from the signal until the command exited. */
  readonly secondsToEnd?: number;
}

/** Runs `pulumi up` and interrupts it. */
export function interruptUp(
  stack: LabStack,
  cut: InterruptOptions,
  ...args: string[]
): Promise<InterruptedRun> {
  const up = [
    "up",
    "--yes",
    "--skip-preview",
    "--non-interactive",
    "--suppress-outputs",
    "--stack",
    stack.name,
    ...args,
  ];
  return interruptProcess(stack.spawnPulumi(...up), cut, stack.log);
}

/** Runs `./consortium ARGS` and interrupts it. */
export function interruptCommand(
  stack: LabStack,
  cut: InterruptOptions,
  ...args: string[]
): Promise<InterruptedRun> {
  return interruptProcess(stack.spawnConsortium(...args), cut, stack.log);
}

async function interruptProcess(
  child: ReturnType<LabStack["spawnPulumi"]>,
  cut: InterruptOptions,
  log: string,
): Promise<InterruptedRun> {
  const begun = Date.now();
  const lines: string[] = [];
  let at: string | undefined;
  let cutAt: number | undefined;
  const strike = async (line: string) => {
    at = line.trim();
    await pause(cut.delayMs);
    if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    cutAt = Date.now();
    process.kill(cut.how === "kill" ? child.pid : -child.pid, cut.how === "kill" ? "SIGKILL" : "SIGINT");
  };
  const read = (line: string) => {
    lines.push(line);
    // Diagnostics repeat the progress lines after the update. A signal then would only leave the stack locked.
    if (at === undefined && !lines.includes("Diagnostics:") && cut.when(line)) void strike(line);
  };
  createInterface({ input: child.stdout }).on("line", read);
  createInterface({ input: child.stderr }).on("line", read);
  // After a kill the children hold the pipes open, so wait for `exit` instead of `close`.
  await new Promise<void>((resolve, reject) => {
    child.on("error", reject);
    child.on("exit", () => resolve());
  });
  const ended = Date.now();
  await pause(300);
  child.stdout.destroy();
  child.stderr.destroy();
  const text = lines.join("\n");
  await appendFile(log, `$ ${child.spawnargs.join(" ")} (interrupted by ${cut.how})\n${text}\n`);
  return {
    text,
    code: child.exitCode,
    seconds: (ended - begun) / 1000,
    ...(cutAt === undefined || at === undefined ? {} : { at, secondsToEnd: (ended - cutAt) / 1000 }),
  };
}

/** Returns the server resource (container, image, step, etc.) that a progress line reports as being created. */
export function creatingResource(line: string): string | undefined {
  return /^\s*\+\s+((?:docker|command):\S+ \S+) creating\b/.exec(line)?.[1];
}

/** Like {@link creatingResource}, for a resource that is being created, updated or deleted. */
export function changingResource(line: string): string | undefined {
  return /^\s*[-+~]+\s+((?:docker|command):\S+ \S+) (?:creating|updating|deleting)\b/.exec(line)?.[1];
}
