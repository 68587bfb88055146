import { setTimeout as pause } from "node:timers/promises";
import { withRuntime } from "../../runtime/create-runtime.js";
import type { Runtime } from "../../runtime/runtime.js";
import { heightsOfOthers, highest } from "../../topology/health/quorum/heights.js";
import { notInSync, plannedAfter, rolloutBlockers } from "../../topology/health/quorum/in-sync.js";
import { changingMembers } from "../../topology/health/quorum/rollout.js";
import type { Heights } from "../../topology/health/quorum/rules.js";
import type { Action } from "../action.js";
import { loadQuorumProbe } from "../probes.js";
import { createUpLease, withLease } from "../records/lease.js";
import { isBootstrapping, readStoredState } from "../records/stored-state.js";
import type { InSyncSpec, WatchedQuorum } from "../specs.js";
import { type GateSecrets, withClient } from "./client-port.js";
import { refuseRecreatedVolumes } from "./data-loss.js";
import { waitForQuorum } from "./wait-for-quorum.js";

/** Checks that this member has recovered and that the next one may be replaced. See {@link InSyncSpec}. */
export const inSync: Action<InSyncSpec, GateSecrets, { readonly container: string }> = {
  run: ({ member, container, ...spec }, secrets, previous) =>
    withRuntime(async (runtime, connections) => {
      // Another input has changed, such as the host key of another member's new server. The gate must not wait for that
      // member, which is created only after the gate has passed.
      if (previous?.container === container) return { container };
      const quorum = withClient(spec.quorum, secrets);
      const found = await readStoredState(quorum, connections);
      if (isBootstrapping(found)) return { container };
      for (const own of quorum.members.filter(({ name }) => name === member))
        await refuseRecreatedVolumes(
          own,
          runtime,
          () => `npx consortium recover node ${member} --with-data --stack ${quorum.stack}`,
        );
      const back = { quorum, member, after: plannedAfter(quorum, member, spec.order) };
      await withLease(createUpLease(quorum), connections, "pass on", () => waitUntilRecovered(back, runtime));
      return { container };
    }),
};

/** The parameters for waiting until a member has recovered. */
export interface MemberRecovery {
  readonly quorum: WatchedQuorum;
  readonly member: string;
  /** Members that will be replaced next, in this order. */
  readonly after: readonly string[];
  /** The member's heights before it stopped, if known. It must reach these and the heights of the other members. */
  readonly before?: Heights;
  /** The action to take if the member does not recover. Default: run pulumi up again. */
  readonly again?: string | undefined;
}

/** Waits until a member has recovered and the next ones can stop safely. @throws Error with the unmet conditions */
export async function waitUntilRecovered(recovery: MemberRecovery, runtime: Runtime): Promise<void> {
  await waitUntilCaughtUp(recovery, runtime);
  const { reconnectMs } = (await loadQuorumProbe(recovery.quorum.kind)).rules;
  if (reconnectMs === undefined) return;
  await pause(reconnectMs);
  await waitUntilCaughtUp(recovery, runtime);
}

async function waitUntilCaughtUp(
  { quorum, member, after, before = {}, again }: MemberRecovery,
  runtime: Runtime,
): Promise<void> {
  let target: Heights | undefined;
  await waitForQuorum(
    {
      title: `${quorum.name}: the rolling update cannot continue after ${member}`,
      goal: `${member} is back in ${quorum.name}`,
      quorum,
      evaluate: (health) => {
        // Record the target height once, at the start. Otherwise new blocks would raise it indefinitely.
        target ??= highest(before, heightsOfOthers(health, member));
        // An up-to-date member will not be replaced, so the quorum need not tolerate its loss.
        const changing = changingMembers(quorum, health);
        return rolloutBlockers(quorum, member, health, {
          target,
          after: after.filter((name) => changing.includes(name)),
        });
      },
      again,
    },
    runtime,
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
export async function waitUntilUp({ quorum, members, again }: Start, runtime: Runtime): Promise<void> {
  await waitForQuorum(
    {
      title: `${quorum.name} is not up`,
      goal: `all members of ${quorum.name} are up`,
      quorum,
      evaluate: (health) => {
        const unmet = members.flatMap((member) => notInSync(quorum, member, health, {}));
        // A quorum-wide fault is reported for each member, so deduplicate.
        return [...new Map(unmet.map((one) => [`${one.member} ${one.condition}`, one])).values()];
      },
      again,
    },
    runtime,
  );
}
