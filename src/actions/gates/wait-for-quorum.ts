import type { Runtime } from "../../runtime/runtime.js";
import { observe, observeBeforeStop, observeWithDisks } from "./observe.js";
import { type QuorumWait, waitForHealth } from "./wait-for-health.js";

/** Calls {@link waitForHealth} with the probe for the quorum's type. */
export function waitForQuorum(wait: QuorumWait, runtime: Runtime): Promise<void> {
  const { quorum, stopping = [] } = wait;
  return waitForHealth(
    wait,
    () =>
      stopping.length === 0
        ? observe(quorum, runtime)
        : observeBeforeStop(quorum, stopping, () => observeWithDisks(quorum, runtime)),
    runtime,
  );
}
