import { appendFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { actions } from "../../src/actions/registry.js";
import { tryRun } from "../../src/runtime/process.js";
import type { LabStack } from "../e2e/support/stack.js";

/** The trigger and signal for interrupting a command. */
export interface InterruptOptions {
  /** Called for each output line. The first line for which it returns true triggers the interruption. */
  readonly when: (line: string) => boolean;
  /** Milliseconds between that line and the signal. */
  readonly delayMs: number;
  /**
   * `kill`: SIGKILL to the process only, like the OOM killer; its children keep running.
   * `kill group`: SIGKILL to the whole process group, as when the machine fails.
   * `ctrl-c`: SIGINT to the whole process group, as a terminal does.
   * `kill provider`: SIGKILL to the package's provider, which must be a child of the process.
   */
  readonly how: "kill" | "kill group" | "ctrl-c" | "kill provider";
}

/** The result of a command that was interrupted, or that exited before it could be interrupted. */
export interface InterruptedRun {
  readonly text: string;
  /** The line that triggered the interruption. Undefined if the command exited before the signal. */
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
  interruption: InterruptOptions,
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
  return interruptProcess(stack.spawnPulumi(...up), interruption, stack.log);
}

/** Runs `npx consortium ARGS` and interrupts it. */
export function interruptCommand(
  stack: LabStack,
  interruption: InterruptOptions,
  ...args: string[]
): Promise<InterruptedRun> {
  return interruptProcess(stack.spawnConsortium(...args), interruption, stack.log);
}

/** Interrupts a process that was just started, and appends its output to a log file. */
export async function interruptProcess(
  child: ReturnType<LabStack["spawnPulumi"]>,
  interruption: InterruptOptions,
  log: string,
): Promise<InterruptedRun> {
  const begun = Date.now();
  const lines: string[] = [];
  let at: string | undefined;
  let signalledAt: number | undefined;
  const sendSignal = async (line: string) => {
    at = line.trim();
    await pause(interruption.delayMs);
    if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    if (interruption.how === "kill provider") {
      const { code } = await tryRun([
        "pkill",
        "-KILL",
        "--parent",
        String(child.pid),
        "--full",
        "pulumi-resource-consortium",
      ]);
      if (code === 0) signalledAt = Date.now();
      return;
    }
    signalledAt = Date.now();
    process.kill(
      interruption.how === "kill" ? child.pid : -child.pid,
      interruption.how === "ctrl-c" ? "SIGINT" : "SIGKILL",
    );
  };
  const read = (line: string) => {
    lines.push(line);
    // Ignore the diagnostics, which repeat progress lines after the update. A signal then would only leave a lock.
    if (at === undefined && !lines.includes("Diagnostics:") && interruption.when(line)) void sendSignal(line);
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
  await appendFile(log, `$ ${child.spawnargs.join(" ")} (interrupted by ${interruption.how})\n${text}\n`);
  return {
    text,
    code: child.exitCode,
    seconds: (ended - begun) / 1000,
    ...(signalledAt === undefined || at === undefined
      ? {}
      : { at, secondsToEnd: (ended - signalledAt) / 1000 }),
  };
}

/** Returns the server resource (container, image, step, etc.) that a progress line reports as being created. */
export function creatingResource(line: string): string | undefined {
  return serverResource(/^\s*\+\s+((?:docker|command|consortium):\S+ \S+) creating\b/.exec(line)?.[1]);
}

/** Like {@link creatingResource}, for a resource that is being created, updated or deleted. */
export function changingResource(line: string): string | undefined {
  return serverResource(
    /^\s*[-+~]+\s+((?:docker|command|consortium):\S+ \S+) (?:creating|updating|deleting)\b/.exec(line)?.[1],
  );
}

/** Omits the components, which share the provider's package name. */
function serverResource(found: string | undefined): string | undefined {
  const type = /^consortium:(\S+)/.exec(found ?? "")?.[1];
  return type === undefined || type in actions ? found : undefined;
}
