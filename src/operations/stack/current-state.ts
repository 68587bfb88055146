import { readJournal } from "../../actions/records/journal.js";
import { recordLocationOf } from "../../actions/records/record-store.js";
import {
  type RevisionSpec,
  requireCurrent,
  StaleStateError,
  withRevisionStores,
} from "../../actions/revision.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { StateExport } from "../../state/export.js";
import { unfinishedIn, unfinishedText } from "../../state/journal.js";
import { networkOf, statusIn } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import type { StackRef } from "./stack-ref.js";
import { exportState } from "./state.js";

/**
 * Exports the stack's state and checks that it is current. Used by commands that make changes based on it.
 * @throws StaleStateError if the network was updated from a newer state; UsageError if that cannot be checked
 */
export async function readCurrentState(stackRef: StackRef, plan: Plan): Promise<StateExport> {
  const state = await exportState(stackRef);
  // Such a plan can differ from the network, for example in how it addresses the members.
  if (plan.isPlannedWithoutState || stackRef.isResolvedWithoutState)
    throw new UsageError(
      "the state backend did not respond in time at first; nothing was changed. Run the command again. If the backend is slow, set CONSORTIUM_TIMEOUT_FACTOR=3",
    );
  await requireCurrentState(plan, state).catch((error: unknown) => {
    throw error instanceof StaleStateError ? error : new UsageError(messageOf(error));
  });
  return state;
}

/**
 * Rejects a stale state in commands that report drift. Unreachable servers are ignored: the command reports them.
 * @throws UsageError if the state is stale, because every remedy would then undo a newer update
 */
export async function refuseStaleComparison(plan: Plan, state: StateExport): Promise<void> {
  await requireCurrentState(plan, state).catch((error: unknown) => {
    if (error instanceof StaleStateError) throw new UsageError(error.message);
  });
}

async function requireCurrentState(plan: Plan, state: StateExport): Promise<void> {
  const spec = revisionSpec(plan, state);
  if (spec) await withRevisionStores(spec, (stores) => requireCurrent(spec, stores));
}

/** Deletes the revision record on the servers, so that this state counts as current. @throws Error if one is down */
export async function acceptStaleState(plan: Plan, state: StateExport): Promise<void> {
  const spec = revisionSpec(plan, state);
  if (!spec) return;
  await withRevisionStores(spec, (stores) =>
    Promise.all(
      stores.map(async (store) => {
        if ((await store.read()).network === spec.network) await store.write(undefined);
      }),
    ),
  );
}

function revisionSpec(plan: Plan, state: StateExport): RevisionSpec | undefined {
  const { networkId: network, revision: last } = statusIn(state);
  return network === undefined ? undefined : { ...recordLocationOf(plan), network, revision: last?.result };
}

/** Returns why stopped containers are not drift. */
export async function intendedStops(plan: Plan, state: StateExport | undefined): Promise<string[]> {
  const journal = await ConnectionPool.during(
    (connections) => readJournal(plan, state, connections),
    failFast,
  );
  return (journal ? unfinishedIn(journal) : []).map(
    (one) => `stopped containers, because ${unfinishedText(one)}`,
  );
}

/** Like {@link readCurrentState}, with the network's ID. @throws UsageError if nothing is deployed */
export async function readDeployedState(stackRef: StackRef, plan: Plan) {
  const state = await readCurrentState(stackRef, plan);
  const network = networkOf(state);
  if (network === undefined)
    throw new UsageError(`stack ${stackRef.stack} has no network yet; run pulumi up`);
  return { state, network };
}
