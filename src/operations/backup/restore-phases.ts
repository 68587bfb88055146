/** The phases of the restore of a whole network. */

import { ConnectionPool } from "../../runtime/connection-pool.js";
import { logProgress } from "../../runtime/scope.js";
import type { StateExport } from "../../state/export.js";
import type { PhaseName } from "../../state/phases.js";
import { networkOf } from "../../state/status.js";
import { savedServices } from "../../topology/plan/backup.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { replicateExports } from "../inspect/exports.js";
import type { OperationPhase } from "../operation.js";
import { inMode, runUpdate } from "../recovery/update.js";
import { acceptStaleState } from "../stack/current-state.js";
import { attemptPulumi } from "../stack/pulumi.js";
import { accepting, type StackRef } from "../stack/stack-ref.js";
import { saveStateBackup } from "../stack/state-backup.js";
import { operationsOf } from "../target.js";
import { restoreAuditLog } from "./audit-log.js";
import { listLostWrites, requireAcceptedLoss } from "./lost-writes.js";
import type { NetworkRestore, RestoreFacts } from "./restore-network.js";
import { fillingPhases, removeJobs, requireBlocks } from "./restore-volumes.js";

type RestorePhase = OperationPhase<PhaseName<"restore">>;

/** A restore in place becomes irreversible at `delete-previous`, or at `discard` if the previous data is not kept. */
export function restorePhases(
  { run, update, facts }: NetworkRestore,
  report: { lostWrites?: readonly string[] },
): RestorePhase[] {
  const { stackRef, plan, manifest, saved } = run;
  const importState = (current: StateExport) => {
    if (networkOf(current) || facts.previous) {
      const file = saveStateBackup(update.previousStateFile, networkOf(current) ? current : saved);
      logProgress(`saved the previous state as ${file}`);
    }
    return update.state;
  };
  const up = (signal: AbortSignal) => runUpdate(accepting(stackRef, plan.stack, ["partner-fork"]), signal);
  const lostWrites = async () => {
    report.lostWrites ??= await listLostWrites(run);
    return report.lostWrites;
  };
  const acceptLoss: RestorePhase = {
    name: "accept-loss",
    command: `backup restore ${manifest.id} --accept private-data-loss`,
    run: async () => requireAcceptedLoss(run, await lostWrites()),
  };
  const deletePrevious: RestorePhase = {
    name: "delete-previous",
    run: async () => (await operationsOf(plan).backup()).previousData?.remove(manifest.network),
  };
  return [
    ...clearingPhases(plan, facts, update.state, importState),
    ...fillingPhases(run, savedServices(plan), "Repeat the command with --discard-data"),
    {
      name: "start",
      update: inMode(stackRef, "recovery"),
      async run(signal) {
        await restoreAuditLog(run);
        await up(signal);
        await ConnectionPool.during((connections) =>
          replicateExports({ plan, connections }, manifest.exports ?? {}),
        );
      },
    },
    { name: "verify", run: () => requireBlocks(run).then(lostWrites) },
    ...(facts.previous ? [acceptLoss, deletePrevious] : []),
    {
      name: "rotate-keys",
      update: inMode(stackRef, "all"),
      run: (signal) => rotateKeys(stackRef, () => up(signal)),
    },
  ];
}

/** Returns the phases that replace the state, and clear the servers if the restore is in place. */
export function clearingPhases(
  plan: Plan,
  { discards, setsAside }: RestoreFacts,
  state: StateExport,
  edit: (current: StateExport) => StateExport,
): RestorePhase[] {
  const network = networkOf(state) ?? "";
  const importState: RestorePhase = {
    name: "import-state",
    edit,
    // A reused server may have the revision of an update that followed the backup.
    run: () =>
      acceptStaleState(plan, state).then(() => removeJobs(plan, discards ? savedServices(plan) : [])),
  };
  const setAside: RestorePhase = {
    name: "set-aside",
    run: async () => (await operationsOf(plan).backup()).previousData?.setAside(network),
  };
  const discard: RestorePhase = {
    name: "discard",
    run: async () => (await operationsOf(plan).backup()).discard(network),
  };
  return [importState, ...(setsAside ? [setAside] : []), ...(discards ? [discard] : [])];
}

/** Replaces the keys that were rotated after the backup. If all nodes of a quorum get new keys, that takes two updates. */
async function rotateKeys(stackRef: StackRef, update: () => Promise<void>): Promise<void> {
  for (const _round of [1, 2]) {
    if ((await attemptPulumi(["preview", "--expect-no-changes", "--non-interactive"], stackRef)).code === 0)
      return;
    logProgress(
      "applying the key rotations that need a running network; until then, the old keys are in use",
    );
    await update();
  }
}
