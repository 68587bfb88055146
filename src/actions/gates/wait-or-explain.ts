import { platformOf } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import type { Runtime, ServiceLocation } from "../../runtime/runtime.js";
import { logProgress } from "../../runtime/scope.js";
import { neverStarted } from "../../topology/health/never-started.js";
import type { UnmetCondition } from "../../topology/health/quorum/rules.js";
import { type Wait, WaitError, waitUntil } from "./wait.js";

/** The parameters of a wait, with the texts for its progress and error messages. */
export type ExplainedWait = Omit<Wait, "logProgress"> &
  Pick<Failure, "title" | "watched" | "again"> & {
    /** The awaited condition, e.g. `kafka is healthy`. */
    readonly goal: string;
  };

/**
 * Waits, and reports progress and completion on standard error. Pulumi shows the last line beside the resource.
 * @throws Error with the last observation, the last log lines and the next command
 */
export async function waitOrExplain(
  { title, goal, watched, again, ...wait }: ExplainedWait,
  runtime: Runtime,
): Promise<void> {
  const startedAt = Date.now();
  let waited = false;
  try {
    await waitUntil({
      ...wait,
      logProgress: (line) => {
        waited = true;
        logProgress(`waiting until ${goal}, ${line}`);
      },
    });
    if (waited) logProgress(`${goal}, after ${Math.round((Date.now() - startedAt) / 1000)} s`);
  } catch (error) {
    if (!(error instanceof WaitError)) throw error;
    const { message: reason, unmet } = error;
    throw new Error(await failureText({ title, reason, unmet, watched, again }, runtime), { cause: error });
  }
}

/** A container whose logs can be included in an error message. */
export interface Watched extends ServiceLocation {
  readonly name: string;
}

/** Maximum number of members whose logs one message shows. Further members usually fail for the same reason. */
const shownLogs = 3;

/** The details of a failed wait. */
export interface Failure {
  /** The condition that does not hold. */
  readonly title: string;
  /** The reason why the wait ended. */
  readonly reason: string;
  readonly unmet: readonly UnmetCondition[];
  /** Containers whose logs may be shown. */
  readonly watched: readonly Watched[];
  /** The action to take after the cause is fixed. Default: {@link upAgain}. */
  readonly again?: string | undefined;
}

/** The action to take after a failed gate of `pulumi up`. */
const upAgain = "run pulumi up again to resume";

/** Formats the error of a failed gate: the title, the unmet conditions, the last log lines and the command to run. */
export async function failureText(
  { title, reason, unmet, watched, again = upAgain }: Failure,
  runtime: Runtime,
): Promise<string> {
  // Loaded lazily: a gate that passes does not need the network types.
  const { explainExitLog: meaningOf } = await import("../../topology/networks.js");
  const concerned = watched.filter(({ name }) => unmet.some(({ member }) => member === name));
  const logs = await Promise.all(
    concerned.slice(0, shownLogs).map(async ({ name, container, server }) => {
      const [lines, check] = await runtime
        .to({ container, server })
        .then((service) => Promise.all([service.lastLines(), service.failedCheck()]))
        .catch((error: unknown) => [`(cannot be read: ${shortReason(error)})`, undefined] as const);
      const meaning =
        meaningOf(lines) ??
        (await explainLastExit({ container, server }, runtime)) ??
        (await explainNeverStarted({ container, server }, runtime));
      return [
        ...(meaning === undefined ? [] : [`  ${name}: ${meaning}`]),
        `last log lines of ${container} on ${server.name}:\n${indented(lines)}`,
        ...(check === undefined ? [] : [`the container's last health check failed:\n${indented(check)}`]),
      ].join("\n");
    }),
  );
  const [first] = concerned;
  return [
    `${title}: ${reason}`,
    ...unmet.map(({ member, condition }) => {
      const at = watched.find(({ name }) => name === member);
      return `  ${member}${at ? ` on ${at.server.name}` : ""}: ${condition}`;
    }),
    ...logs,
    ...(first ? [`Next: ${platformOf(first.server).logCommand(first.container)}   then ${again}.`] : []),
  ].join("\n");
}

/** A JVM logs a long stack trace before it exits, and hundreds of lines when it starts again. */
const exitLog = { readLines: 2000, searchedLines: 200 };

/**
 * Explains the last exit of a restarted container from the end of the log of the process that exited.
 * @returns undefined if the container was not restarted, the reason is not a known one, or the log cannot be read
 */
export async function explainLastExit(at: ServiceLocation, runtime: Runtime): Promise<string | undefined> {
  const { explainExitLog } = await import("../../topology/networks.js");
  try {
    const service = await runtime.to(at);
    const { status, restarts, startedAt } = await service.state();
    // The log of a running pod has no lines of earlier processes.
    if (restarts === 0 || (status === "running" && startedAt === undefined)) return undefined;
    const lines: string[] = [];
    for await (const { time, text } of service.logs({ tail: exitLog.readLines }, "read"))
      if (startedAt === undefined || Date.parse(time) < Date.parse(startedAt)) lines.push(text);
    return explainExitLog(lines.slice(-exitLog.searchedLines).join("\n"));
  } catch {
    // The caller reports the failure itself.
    return undefined;
  }
}

async function explainNeverStarted(at: ServiceLocation, runtime: Runtime): Promise<string | undefined> {
  const state = await runtime
    .to(at)
    .then((service) => service.state())
    .catch(() => undefined);
  return state?.status === "created" ? neverStarted(at.server.name, at.container) : undefined;
}

function indented(lines: string): string {
  return lines.replaceAll(/^/gm, "    ");
}
