import { Links } from "../../hosts/links.js";
import type { Reach } from "../../hosts/reach.js";
import { reachOver } from "../../hosts/reach-over.js";
import { heightsOfOthers, highest } from "../../topology/quorum/heights.js";
import { cannotGoOn, notInSync, plannedAfter } from "../../topology/quorum/in-sync.js";
import { changingMembers } from "../../topology/quorum/rollout.js";
import type { Heights } from "../../topology/quorum/rules.js";
import type { InSyncSpec, WatchedQuorum } from "../specs.js";
import type { Step } from "../step.js";
import { type GateSecrets, withClient } from "./client-port.js";
import { isBeingBorn, readKept } from "./kept.js";
import { leaseOfUp, withLease } from "./lease.js";
import { waitForQuorum } from "./wait-for-quorum.js";

/** Checks that this member has recovered and that the next one may be replaced. See {@link InSyncSpec}. */
export const inSync: Step<InSyncSpec, GateSecrets> = {
  run: ({ member, container, ...spec }, secrets) =>
    Links.during(async (links) => {
      if (provedBefore(container, process.env.PULUMI_COMMAND_STDOUT))
        return { member, state: "kept", container };
      const quorum = withClient(spec.quorum, secrets);
      const found = await readKept(quorum, links);
      if (isBeingBorn(found)) return { member, state: "being born", container };
      const back = { quorum, member, after: plannedAfter(quorum, member, spec.order) };
      await withLease(leaseOfUp(quorum), links, "pass on", () => waitUntilBack(back, reachOver(links)));
      return { member, state: "in sync", container };
    }),
};

/**
 * Checks whether this container was in sync after the gate's last successful run, or was created with the quorum and
 * verified by the `formed` gate. If so, the gate runs only because another input changed, e.g. the host key of another
 * member's new machine. Waiting for that other member here would prevent its creation.
 */
export function provedBefore(container: string, lastResult: string | undefined): boolean {
  try {
    return (JSON.parse(lastResult ?? "{}") as { readonly container?: unknown }).container === container;
  } catch {
    return false;
  }
}

/** A wait for a member to recover. */
export interface Return {
  readonly quorum: WatchedQuorum;
  readonly member: string;
  /** Members that will be replaced next, in this order. */
  readonly after: readonly string[];
  /** The member's previous heights. Default: none. It must always reach the heights of the other members. */
  readonly before?: Heights;
  /** The action to take if it does not recover. Default: run pulumi up again. */
  readonly again?: string;
}

/** Waits until a member has recovered and the next ones can stop safely. @throws Error with the unmet conditions */
export async function waitUntilBack(
  { quorum, member, after, before = {}, again }: Return,
  reach: Reach,
): Promise<void> {
  let target: Heights | undefined;
  await waitForQuorum(
    {
      title: `${quorum.name} cannot continue after ${member}`,
      goal: `${quorum.name} can continue after ${member}`,
      quorum,
      judge: (health) => {
        // Fix the target at the start of the wait; otherwise new blocks would raise it indefinitely.
        target ??= highest(before, heightsOfOthers(health, member));
        // An up-to-date member will not be replaced, so the quorum need not tolerate its loss.
        const changing = changingMembers(quorum, health);
        return cannotGoOn(quorum, member, health, {
          target,
          after: after.filter((name) => changing.includes(name)),
        });
      },
      ...(again === undefined ? {} : { again }),
    },
    reach,
  );
}

/** Members that were started together. */
export interface Start {
  readonly quorum: WatchedQuorum;
  readonly members: readonly string[];
  /** The action to take after the cause of a failure is fixed. */
  readonly again: string;
}

/** Waits until all these members are in sync. @throws Error with the unmet conditions */
export async function waitUntilUp({ quorum, members, again }: Start, reach: Reach): Promise<void> {
  await waitForQuorum(
    {
      title: `${quorum.name} is not up`,
      goal: `${quorum.name} is up`,
      quorum,
      judge: (health) => {
        const unmet = members.flatMap((member) => notInSync(quorum, member, health, {}));
        // A quorum-wide fault is reported for each member, so deduplicate.
        return [...new Map(unmet.map((one) => [`${one.member} ${one.condition}`, one])).values()];
      },
      again,
    },
    reach,
  );
}
