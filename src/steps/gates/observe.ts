import { poll } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { unconfirmedFailure } from "../../topology/quorum/may-restart.js";
import type { Health, Quorum } from "../../topology/quorum/rules.js";
import { loadQuorumProbe } from "../networks.js";
import type { WatchedQuorum } from "../specs.js";
import { confirmationMs, observeMembers } from "./observe-members.js";

/** Calls {@link observeMembers} with the probe for the quorum's type. */
export async function observe(
  { kind, members }: Pick<WatchedQuorum, "kind" | "members">,
  runtime: Runtime,
): Promise<Health> {
  return observeMembers(await loadQuorumProbe(kind), members, runtime);
}

/**
 * Probes a quorum to decide whether these members can be stopped. A member that is down may always be stopped, so a
 * transient probe failure could cause an outage. A member that the quorum needs therefore counts as down only after it
 * has failed every probe for {@link confirmationMs}.
 */
export function observeBeforeStop(
  quorum: Quorum,
  stopping: readonly string[],
  probe: () => Promise<Health>,
): Promise<Health> {
  return poll(
    { pauseMs: 1000 },
    probe,
    (health, elapsedMs) =>
      elapsedMs > confirmationMs || !stopping.some((name) => unconfirmedFailure(quorum, health, name)),
  );
}
