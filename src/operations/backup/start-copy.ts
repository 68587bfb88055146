import { deadlineSeconds } from "../../actions/gates/member.js";
import { WaitError, waitUntil } from "../../actions/gates/wait.js";
import { logProgress } from "../../runtime/scope.js";
import type { RehearsedNode } from "../command-hooks.js";

/**
 * Starts a node's copy, and waits until it responds.
 * @param query returns what the copy is still doing, or undefined once it responds. A new text counts as progress
 * @returns why it does not start, or undefined if it responds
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
        if ((await service.state()).status !== "running") throw new WaitError("its copy has exited", []);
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
