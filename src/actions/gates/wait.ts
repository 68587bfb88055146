import { conditionOf, textOf } from "../../runtime/condition.js";
import type { WaitingReason } from "../../runtime/docker/container-state.js";
import { scaled } from "../../runtime/limits.js";
import { reportIntervalMs, sleep, TimeoutError } from "../../runtime/poll.js";
import { Progress } from "../../runtime/progress.js";
import type { UnmetCondition } from "../../topology/health/quorum/rules.js";
import { requireLease } from "../records/lease.js";

/** The result of one probe of a service or a quorum. */
export interface ProbeResult {
  /** Unmet conditions; empty when the wait is over. */
  readonly unmet: readonly UnmetCondition[];
  /** Restart count of each container by member. */
  readonly restarts: Readonly<Record<string, number>>;
  /** Overrides the wait's timeout until the next probe. */
  readonly deadlineSeconds?: number;
}

/** Returns a shorter timeout for pod errors that are rarely transient. 45 s allows the kubelet three attempts. */
export function timeoutForObstacles(
  obstacles: readonly (WaitingReason | undefined)[],
): Pick<ProbeResult, "deadlineSeconds"> {
  const lasting = obstacles.some((one) => one && one.kind !== "scheduling" && one.kind !== "node-down");
  return lasting ? { deadlineSeconds: 45 } : {};
}

export interface Wait {
  /** The wait fails after this time without progress. */
  readonly deadlineSeconds: number;
  probe(): Promise<ProbeResult>;
  /** Called with the unmet conditions at the start and then periodically. */
  logProgress(line: string): void;
}

/** A wait that failed, with its unmet conditions. */
export class WaitError extends TimeoutError {
  readonly unmet: readonly UnmetCondition[];
  constructor(reason: string, unmet: readonly UnmetCondition[]) {
    super(reason);
    this.name = "WaitError";
    this.unmet = unmet;
  }
}

const firstPauseMs = 200;
const longestPauseMs = 2000;
/** A longer pause is at most this share of the time waited so far, so polling lengthens a wait by no more. */
const pauseShare = 0.1;
/** Time that a restarted container must run before it counts as stable. */
const steadyMs = 5000;
/**
 * A container is in a crash loop if it restarts this many times during one wait and makes no progress for this long.
 * The time limit is needed because a killed broker keeps restarting until its old session expires (18 s by default).
 */
const crashLoop = { restarts: 5, seconds: 40 };

/**
 * Polls until all conditions hold. The deadline is reset on progress, which is a new highest height, or unmet conditions that differ from
 * all earlier probes. Restarts, flapping between earlier states and a rising target height do not count as progress.
 * @throws WaitError when the deadline has passed or a container is in a crash loop.
 */
export async function waitUntil({
  deadlineSeconds: defaultDeadlineSeconds,
  probe,
  logProgress,
}: Wait): Promise<void> {
  const observed = new Set<string>();
  const progress = new Progress();
  const first: Record<string, number> = {};
  let last: Readonly<Record<string, number>> = {};
  const startedAt = Date.now();
  let progressAt = startedAt;
  let restartedAt = Number.NEGATIVE_INFINITY;
  let loggedAt = Number.NEGATIVE_INFINITY;
  for (let pause = firstPauseMs; ; pause = Math.min(pause * 1.3, longestPauseMs)) {
    const { unmet, restarts, deadlineSeconds = defaultDeadlineSeconds } = await probe();
    requireLease();
    const now = Date.now();
    for (const [member, count] of Object.entries(restarts)) {
      first[member] ??= count;
      if (count > (last[member] ?? count)) restartedAt = now;
      // A replaced container starts again at zero.
      if (count < (first[member] ?? 0)) first[member] = count;
    }
    last = restarts;
    const restartedMembers = Object.entries(restarts)
      .map(([member, count]) => ({ member, times: count - (first[member] ?? count) }))
      .filter(({ times }) => times > 0);
    const unsteady =
      now - restartedAt < steadyMs
        ? restartedMembers.map(({ member, times }) => ({ member, condition: restarted(times) }))
        : [];
    const open = [...unmet, ...unsteady];
    if (open.length === 0) return;

    const { hasAdvanced, text, key } = progress.observe(unmet.filter((one) => !one.isAdvice).map(withMember));
    if (hasAdvanced) progressAt = now;
    if (!observed.has(key)) {
      observed.add(key);
      progressAt = now;
      pause = firstPauseMs;
    }
    const looping = restartedMembers.find(({ times }) => times >= crashLoop.restarts);
    if (looping && now - progressAt >= crashLoop.seconds * 1000)
      throw new WaitError(`${looping.member} ${restarted(looping.times)}`, open);
    if (now - progressAt >= scaled(deadlineSeconds) * 1000)
      throw new WaitError(`timed out: no progress for ${scaled(deadlineSeconds)} s`, open);
    if (now - loggedAt >= reportIntervalMs) {
      loggedAt = now;
      const seconds = Math.round((now - startedAt) / 1000);
      logProgress(
        `after ${seconds} s: ${[text, ...unsteady.map(withMember).map(textOf)].filter(Boolean).join("; ")}`,
      );
    }
    await sleep(Math.min(pause, Math.max(firstPauseMs, (now - startedAt) * pauseShare)));
  }
}

const withMember = (unmet: UnmetCondition) => conditionOf(`${unmet.member}: `, unmet);

function restarted(times: number): string {
  return `was restarted ${times} time${times === 1 ? "" : "s"} while waiting for it to become ready`;
}
