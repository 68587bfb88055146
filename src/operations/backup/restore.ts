/** Restores the state and all volumes of a network, and starts it. */

import { basename } from "node:path";
import { entryOf, unfinishedText } from "../../state/journal.js";
import { type Operation, operation, type Procedure, requireUnfinished } from "../operation.js";
import { refuseStaleComparison } from "../stack/current-state.js";
import { openStack } from "../stack/open.js";
import { checkInPlace, hasStarted, lostRevocations, stageOf } from "./restore-checks.js";
import {
  describeRestore,
  isInVolumes,
  keptStateOf,
  type NetworkRequest,
  type NetworkRestore,
  networkRefusals,
  observeFirstUpdate,
  observeLoss,
  openBackup,
  probeServers,
  type RestoreArgs,
  type RestoreFacts,
  reopenBackup,
  stateToImport,
} from "./restore-network.js";
import { restorePhases } from "./restore-phases.js";
import { abandonRestore, rollBack } from "./restore-rollback.js";

function restoreProcedure(restore: NetworkRestore): Procedure<RestoreFacts, "restore"> {
  const { report = {}, ...described } = describeRestore(restore);
  return { ...described, report, phases: restorePhases(restore, report) };
}

/** Restores onto servers that have no data of the stack. */
const restoreOntoEmptyServers = operation("restore", {
  async observe(request: NetworkRequest, args: RestoreArgs) {
    const run = await openBackup(request, args.id);
    const servers = await probeServers(run);
    const update = await observeFirstUpdate(request, run, await stateToImport(request, run));
    const loss = await observeLoss(request, run, servers.withData);
    const facts = { backup: run.manifest.id, machines: servers.machines, discards: false, setsAside: false };
    return { run, args, servers, update, loss, facts };
  },
  refusals: (restore) => networkRefusals(restore, undefined),
  procedure: restoreProcedure,
});

/** Replaces the network's data. If the disks have room, the previous data is kept until the ledgers are verified. */
const restoreInPlace = operation("restore", {
  async observe(request: NetworkRequest, args: RestoreArgs) {
    const { earlier, once } = request;
    const run = await openBackup(request, args.id);
    const servers = await probeServers(run);
    // No node has run on the volumes that an unfinished restore is still filling.
    const filling = stageOf(earlier) === "filling" ? earlier?.facts.machines : [];
    const ledgers = servers.withData.filter((machine) => !filling?.includes(machine));
    // The command that imported the state has made these checks, and the volumes may be incomplete now.
    const mustCheckLedgers = ledgers.length > 0 && stageOf(earlier) !== "previous";
    if (mustCheckLedgers) await refuseStaleComparison(run.plan, run.current);
    const update = await observeFirstUpdate(request, run, await stateToImport(request, run));
    const revocations = mustCheckLedgers
      ? await lostRevocations({ ...run, saved: update.latest }, update.unread)
      : [];
    const found = { run, args, servers, update, revocations };
    // This check may read the whole backup, so it waits until no other refusal is final.
    const isPossible = networkRefusals(found, undefined).every((one) => typeof one !== "string");
    const room =
      ledgers.length > 0 && isPossible
        ? await once("in place", () => checkInPlace(run, servers.empty))
        : undefined;
    const kept = keptStateOf(earlier);
    const facts: RestoreFacts = {
      backup: run.manifest.id,
      machines: servers.machines,
      discards: true,
      previous: kept ?? (room?.hasRoom ? basename(update.previousStateFile) : undefined),
      setsAside: kept ? isInVolumes(earlier) : room?.hasRoom === true,
    };
    return { ...found, room, facts, loss: await observeLoss(request, run, ledgers) };
  },
  refusals: (restore) => [...networkRefusals(restore, undefined), ...(restore.room?.refusals ?? [])],
  procedure: restoreProcedure,
});

/** Continues either of them, with the state that it has imported. */
const resumeRestore = operation("restore", {
  async observe(request: NetworkRequest, args: RestoreArgs) {
    const earlier = requireUnfinished(request.earlier);
    const run = await reopenBackup(request, earlier, args.id);
    const servers = await probeServers(run);
    const update = await observeFirstUpdate(request, run, { state: run.current, withJournal: run.current });
    const loss = await observeLoss(request, run, []);
    return {
      run,
      args,
      servers,
      update,
      loss,
      earlier,
      facts: { ...earlier.facts, machines: servers.machines },
    };
  },
  refusals: (restore) => networkRefusals(restore, restore.earlier),
  procedure(restore) {
    const { earlier, facts } = restore;
    const isExchanged = String(earlier.facts.machines) !== String(facts.machines);
    const resumeAt = earlier.phase === "download" && isExchanged ? "volumes" : earlier.phase;
    return { ...restoreProcedure(restore), resumeAt };
  },
});

/** Chooses among the restores of a network. */
export const restoreOperation: Operation<RestoreArgs, RestoreFacts> = {
  kind: "restore",
  async plan(given, args) {
    // Only the state that a restore has imported can resume it, so the journal's replicas do not count.
    const earlier = entryOf<RestoreFacts>((await openStack(given.observed).status()).journal, "restore");
    const request = { ...given, earlier };
    if (args.abandon)
      return (hasStarted(earlier) && !keptStateOf(earlier) ? abandonRestore : rollBack).plan(request, args);
    if (earlier?.facts.isRollback)
      return { refusals: [{ message: unfinishedText(earlier), next: earlier.next }] };
    if (args.discardData) return restoreInPlace.plan(request, args);
    return (earlier ? resumeRestore : restoreOntoEmptyServers).plan(request, args);
  },
};
