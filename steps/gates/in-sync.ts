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

/** Checks that this member is back and that the next one may be replaced. See {@link InSyncSpec}. */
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
 * Whether this container was in sync at the end of the gate's last successful run, or was created with the quorum,
 * which the formed gate has proved since. Then the gate runs because something else has changed, e.g. the host key of
 * another member's new machine. Waiting for that other member here would prevent its creation.
 */
export function provedBefore(container: string, lastResult: string | undefined): boolean {
  try {
    return (JSON.parse(lastResult ?? "{}") as { readonly container?: unknown }).container === container;
  } catch {
    return false;
  }
}

/** The member whose return is awaited. */
export interface Return {
  readonly quorum: WatchedQuorum;
  readonly member: string;
  /** Members that will be replaced next, in this order. */
  readonly after: readonly string[];
  /** Heights that the member had before. Default none. It must always reach the heights of the others. */
  readonly before?: Heights;
  /** What to do if it does not come back. Default: run pulumi up again. */
  readonly again?: string;
}

/** Waits until a member is back and the quorum can do without the next ones. @throws Error with what is missing */
export async function waitUntilBack(
  { quorum, member, after, before = {}, again }: Return,
  reach: Reach,
): Promise<void> {
  let target: Heights | undefined;
  await waitForQuorum(
    {
      title: `${quorum.name} cannot go on after ${member}`,
      goal: `${quorum.name} can go on after ${member}`,
      quorum,
      judge: (health) => {
        // The heights of the others at the beginning of the wait: with later blocks the target would move for ever.
        target ??= highest(before, heightsOfOthers(health, member));
        // A member that already is as specified will not go, so the quorum need not be able to spare it.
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
  /** What to do after the cause of a failure is fixed. */
  readonly again: string;
}

/** Waits until all these members are in sync. @throws Error with what is missing */
export async function waitUntilUp({ quorum, members, again }: Start, reach: Reach): Promise<void> {
  await waitForQuorum(
    {
      title: `${quorum.name} is not up`,
      goal: `${quorum.name} is up`,
      quorum,
      judge: (health) => {
        const unmet = members.flatMap((member) => notInSync(quorum, member, health, {}));
        // A fault of the quorum is reported for each of its members; keep it once.
        return [...new Map(unmet.map((one) => [`${one.member} ${one.condition}`, one])).values()];
      },
      again,
    },
    reach,
  );
}
