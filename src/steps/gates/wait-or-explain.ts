import type { Runtime } from "../../runtime/runtime.js";
import { type Failure, failureText } from "./failure.js";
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
        process.stderr.write(`waiting until ${goal}, ${line}\n`);
      },
    });
    if (waited) process.stderr.write(`${goal}, after ${Math.round((Date.now() - startedAt) / 1000)} s\n`);
  } catch (error) {
    if (!(error instanceof WaitError)) throw error;
    const { message: reason, unmet } = error;
    const failure = { title, reason, unmet, watched, ...(again === undefined ? {} : { again }) };
    throw new Error(await failureText(failure, runtime), { cause: error });
  }
}
