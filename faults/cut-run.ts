import { appendFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import type { LabStack } from "../test/e2e/support/stack.js";

/** When and how a run is cut off. */
export interface Cut {
  /** Asked for each line that the run prints; true once. */
  readonly when: (line: string) => boolean;
  /** Milliseconds between that line and the cut. */
  readonly delayMs: number;
  /**
   * `kill`: SIGKILL to the process alone, as the kernel does when memory is short; its children live on.
   * `ctrl-c`: SIGINT to the whole process group, as a terminal does.
   */
  readonly how: "kill" | "ctrl-c";
}

/** A run that was cut off, or ended before. */
export interface CutRun {
  readonly text: string;
  /** The line at which it was cut off; none when it ended before. */
  readonly at?: string;
  /** Exit status; none after a kill. */
  readonly code: number | null;
  readonly seconds: number;
  /** Seconds from the cut to the end of the run. */
  readonly secondsToEnd?: number;
}

/** `pulumi up`, cut off at a moment. */
export function cutUp(stack: LabStack, cut: Cut, ...args: string[]): Promise<CutRun> {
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
  return cutOff(stack.start(...up), cut, stack.log);
}

/** `./consortium ARGS`, cut off at a moment. */
export function cutVerb(stack: LabStack, cut: Cut, ...args: string[]): Promise<CutRun> {
  return cutOff(stack.startVerb(...args), cut, stack.log);
}

async function cutOff(child: ReturnType<LabStack["start"]>, cut: Cut, log: string): Promise<CutRun> {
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
    // Diagnostics repeat the progress after the run has ended. A signal then would only leave the stack locked.
    if (at === undefined && !lines.includes("Diagnostics:") && cut.when(line)) void strike(line);
  };
  createInterface({ input: child.stdout }).on("line", read);
  createInterface({ input: child.stderr }).on("line", read);
  // After a kill the children hold the pipes open: the process's own end counts.
  await new Promise<void>((resolve, reject) => {
    child.on("error", reject);
    child.on("exit", () => resolve());
  });
  const ended = Date.now();
  await pause(300);
  child.stdout.destroy();
  child.stderr.destroy();
  const text = lines.join("\n");
  await appendFile(log, `$ ${child.spawnargs.join(" ")} (cut off by ${cut.how})\n${text}\n`);
  return {
    text,
    code: child.exitCode,
    seconds: (ended - begun) / 1000,
    ...(cutAt === undefined || at === undefined ? {} : { at, secondsToEnd: (ended - cutAt) / 1000 }),
  };
}

/** The resource that a line says is being made, when it is one that reaches a server: a container, an image, a step … */
export function beginning(line: string): string | undefined {
  return /^\s*\+\s+((?:docker|command):\S+ \S+) creating\b/.exec(line)?.[1];
}

/** As {@link beginning}, for a resource that is being made, changed or deleted. */
export function changing(line: string): string | undefined {
  return /^\s*[-+~]+\s+((?:docker|command):\S+ \S+) (?:creating|updating|deleting)\b/.exec(line)?.[1];
}
