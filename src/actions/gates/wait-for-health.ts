import type { Runtime } from "../../runtime/runtime.js";
import type { Health, UnmetCondition } from "../../topology/health/quorum/rules.js";
import type { WatchedQuorum } from "../specs.js";
import { type ProbeResult, timeoutForObstacles } from "./wait.js";
import { waitOrExplain } from "./wait-or-explain.js";

/** The shorter timeout that applies while only the operator can help, e.g. because a member is stopped. */
const needsActionSeconds = 20;

/** How long a quorum check waits for another member that has no container. The same update may be creating it. */
const absentSeconds = 60;

/** The parameters for waiting until a quorum meets a condition. */
export interface QuorumWait {
  /** The first line of the error when the wait fails, e.g. `kafka is not healthy`. */
  readonly title: string;
  /** The awaited condition, e.g. `kafka is healthy`. */
  readonly goal: string;
  readonly quorum: WatchedQuorum;
  /** Members that will be stopped after the wait. Default: none. */
  readonly stopping?: readonly string[];
  /** Returns the conditions that do not hold yet. */
  readonly evaluate: (health: Health) => readonly UnmetCondition[];
  /** The action to take after the cause of a failure is fixed. Default: run pulumi up again. */
  readonly again?: string | undefined;
}

/**
 * Polls a quorum until `evaluate` returns no unmet condition.
 * @param probe Observes its members once.
 * @throws Error with the last observation, the last log lines and the next command.
 */
export async function waitForHealth(
  { title, goal, quorum, evaluate, again, stopping }: QuorumWait,
  probe: () => Promise<Health>,
  runtime: Runtime,
): Promise<void> {
  const { deadlineSeconds, members } = quorum;
  const probeOnce = async (): Promise<ProbeResult> => {
    const health = await probe();
    const unmet = evaluate(health);
    const containers = unmet.map(({ member }) => health.members[member]?.container);
    const any = (status: string) => containers.some((container) => container?.status === status);
    const needsAction = any("exited") || unmet.some((one) => one.needsAction);
    const seconds = needsAction ? needsActionSeconds : stopping && any("absent") && absentSeconds;
    const deadline = seconds
      ? { deadlineSeconds: Math.min(seconds, deadlineSeconds) }
      : timeoutForObstacles(containers.map((container) => container?.obstacle));
    return { unmet, restarts: restartsIn(health), ...deadline };
  };
  await waitOrExplain({ title, goal, deadlineSeconds, probe: probeOnce, watched: members, again }, runtime);
}

/** Returns the restart counts of the containers whose state is known. */
function restartsIn(health: Health): Record<string, number> {
  return Object.fromEntries(
    Object.entries(health.members)
      .filter(([, { container }]) => container.status !== "unknown" && container.status !== "absent")
      .map(([name, { container }]) => [name, container.restarts]),
  );
}
