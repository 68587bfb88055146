import { deadlineSeconds } from "../../actions/gates/member.js";
import { WaitError, waitUntil } from "../../actions/gates/wait.js";
import { logProgress } from "../../runtime/scope.js";
import type { RehearsedNode } from "../command-hooks.js";

/** The exit status after SIGKILL. */
const killedStatus = 137;

/**
 * Starts a node's copy, and waits until it responds.
 * @param query returns what the copy is still doing, or undefined once it responds. A new text counts as progress
 * @returns why it does not start, or undefined if it responds
 * @throws Error if it is killed, which says nothing about its data
 */
export async function startCopy(
  { copy, service, start }: RehearsedNode,
  query: () => Promise<string | undefined>,
): Promise<string | undefined> {
  await start();
  try {
    await waitUntil({
      deadlineSeconds,
      logProgress: (line) => logProgress(`waiting ${line}`),
      async probe() {
        const { status, exitCode } = await service.state();
        if (status !== "running" && exitCode === killedStatus)
          throw new Error(
            `the copy of ${copy.name} was killed, perhaps for lack of memory on ${copy.server}. Run the command again`,
          );
        if (status !== "running") throw new WaitError(`its copy has exited with status ${exitCode}`, []);
        const condition = await query();
        return { unmet: condition === undefined ? [] : [{ member: copy.name, condition }], restarts: {} };
      },
    });
    return undefined;
  } catch (error) {
    if (!(error instanceof WaitError)) throw error;
    const reason = [error.message, ...error.unmet.map(({ condition }) => condition)].join(": ");
    return `${reason}. Its log ends with:\n${await service.lastLines()}`;
  }
}
