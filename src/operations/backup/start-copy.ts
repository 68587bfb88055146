import { deadlineSeconds } from "../../actions/gates/member.js";
import { WaitError, waitUntil } from "../../actions/gates/wait.js";
import { conditionOf, type Reason } from "../../runtime/condition.js";
import type { ContainerState } from "../../runtime/docker/container-state.js";
import { logProgress } from "../../runtime/scope.js";
import type { RehearsedNode } from "../command-hooks.js";

/** The exit status after SIGKILL. */
const killedStatus = 137;

/** Returns the state of a copy. @throws Error if it was killed, which says nothing about its data */
export async function stateUnlessKilled({ copy, service }: RehearsedNode): Promise<ContainerState> {
  const state = await service.state();
  if (state.status === "running" || state.exitCode !== killedStatus) return state;
  throw new Error(
    `the copy of ${copy.name} was killed, probably for lack of memory. Run the command again when ${copy.server} has more available. If that does not help, raise the node's limit of ${copy.limits.memoryMiB} MiB in overrides, and run pulumi up first`,
  );
}

/**
 * Starts a node's copy, and waits until it responds.
 * @param query returns what the copy is still doing, or undefined once it responds. A new text counts as progress
 * @returns why it does not start, or undefined if it responds
 * @throws Error if it is killed
 */
export async function startCopy(
  node: RehearsedNode,
  query: () => Promise<Reason | undefined>,
): Promise<string | undefined> {
  const { copy, service, start } = node;
  await start();
  try {
    await waitUntil({
      deadlineSeconds,
      logProgress: (line) => logProgress(`waiting ${line}`),
      async probe() {
        const { status, exitCode } = await stateUnlessKilled(node);
        if (status !== "running") throw new WaitError(`its copy has exited with status ${exitCode}`, []);
        const why = await query();
        return { unmet: why === undefined ? [] : [{ member: copy.name, ...conditionOf(why) }], restarts: {} };
      },
    });
    return undefined;
  } catch (error) {
    if (!(error instanceof WaitError)) throw error;
    const reason = [error.message, ...error.unmet.map(({ condition }) => condition)].join(": ");
    return `${reason}. Its log ends with:\n${await service.lastLines()}`;
  }
}
