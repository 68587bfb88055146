import { poll, sleep } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { unconfirmedFailure } from "../../topology/health/quorum/may-restart.js";
import type { Health, Quorum } from "../../topology/health/quorum/rules.js";
import { loadQuorumProbe } from "../probes.js";
import type { WatchedQuorum } from "../specs.js";
import { confirmationMs, observeMembers } from "./observe-members.js";

/** Calls {@link observeMembers} with the probe for the quorum's type. */
export async function observe(
  { kind, members }: Pick<WatchedQuorum, "kind" | "members">,
  runtime: Runtime,
): Promise<Health> {
  return observeMembers(await loadQuorumProbe(kind), members, runtime);
}

/** Like {@link observe}, but a member also has to write to its disk. That is too costly for a wait's every probe. */
export async function observeWithDisks(
  quorum: Pick<WatchedQuorum, "kind" | "members">,
  runtime: Runtime,
): Promise<Health> {
  const writes = quorum.members.map(async (member) =>
    member.volumes.length === 0 ? undefined : (await runtime.to(member)).writeFailure(member.volumes),
  );
  // A member whose server cannot run the probe is reported by the other one.
  const [health, results] = await Promise.all([observe(quorum, runtime), Promise.allSettled(writes)]);
  const members = { ...health.members };
  for (const [index, { name }] of quorum.members.entries()) {
    const result = results[index];
    const response = members[name];
    if (result?.status === "fulfilled" && result.value && response?.container.status === "running")
      members[name] = { ...response, writeFailure: result.value };
  }
  return { ...health, members };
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

/**
 * Repeats a probe until it has started `neededMs` after the first result. The first probe may be slow, because it opens
 * the connections, and a single reading shows no progress.
 */
export async function observeProgress<T>(
  probe: () => Promise<T>,
  neededMs: (result: T) => number,
): Promise<T> {
  let result = await probe();
  const first = Date.now();
  for (let started = first; started - first < neededMs(result); result = await probe()) {
    await sleep(1000);
    started = Date.now();
  }
  return result;
}
