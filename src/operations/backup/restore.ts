import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { acceptance, unreadLedgers, withAccepted } from "../../actions/risks.js";
import { logProgress } from "../../runtime/scope.js";
import type { StateExport } from "../../state/export.js";
import { networkOf, resourcesOf, versionOf } from "../../state/export.js";
import type { JournalEntry } from "../../state/journal.js";
import { entryOf, journalIn, unfinishedIn, unfinishedText, withJournal } from "../../state/journal.js";
import { savedServices } from "../../topology/backup.js";
import type { Heights } from "../../topology/quorum/rules.js";
import { commandHooks } from "../networks.js";
import type {
  Assessment,
  Operation,
  OperationPhase,
  OperationRequest,
  Procedure,
  Refusal,
} from "../operation.js";
import { abandonment, reachableQuorums } from "../operation.js";
import { partnerHeightArgs, partnerHeightRefusals } from "../partner-heights.js";
import { createVolumes, inMode, pendingChanges, runUpdate } from "../recovery/update.js";
import { selectService } from "../selection.js";
import { acceptStaleState, refuseStaleComparison } from "../stack/current-state.js";
import { saveStateBackup, stateBackupPath } from "../stack/forget-state.js";
import { attemptPulumi } from "../stack/pulumi.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";
import type { BackupOperations } from "../target-operations.js";
import { listText } from "../text/lines.js";
import { describeLoss, survivingLedgers } from "./ledgers.js";
import {
  afterStart,
  checkInPlace,
  essentialGaps,
  gapRefusals,
  lostRevocations,
  restoreRefusals,
  sourceRefusals,
  startRefusals,
} from "./restore-checks.js";
import { laterStates, withRevocationsOf } from "./restore-state.js";
import {
  backupRefusals,
  fillingPhases,
  newerBackupRefusals,
  openRestore,
  removeJobs,
  requireBlocks,
  restoreResult,
} from "./restore-volumes.js";

export interface RestoreArgs {
  /** A backup's ID, or `latest`. */
  readonly id: string;
  readonly discardData?: true;
  readonly abandon?: true;
  readonly partnerHeight?: Heights;
}

interface RestoreFacts {
  readonly backup: string;
  /** The SSH addresses and host keys of its servers, or the cluster's URL. */
  readonly machines: readonly string[];
  /** Whether the network's earlier containers and volumes are removed. */
  readonly discards: boolean;
  /** Set if the previous data is kept: the file of its state, in `.consortium/`. */
  readonly previous?: string | undefined;
  /** Whether that data is still in the network's volumes when the first phase starts. */
  readonly setsAside: boolean;
  readonly isRollback?: true;
  /** The journal of the previous data, during a rollback. */
  readonly resumes?: readonly JournalEntry[];
}

/** A restore replaces whatever these were working on. */
const superseded = ["purge", "hibernate", "migrate", "recover node", "recover quorum", "restore-service"];
const beforeDiscard = ["import-state", "set-aside"];

/** Restores the state and all volumes, and starts the network. */
export const restoreOperation: Operation<RestoreArgs, RestoreFacts> = {
  kind: "restore",
  allowedDuring: "any",
  async plan(request, { id, discardData = false, abandon, partnerHeight }) {
    const {
      stackRef,
      observed,
      context: { plan },
      once,
    } = request;
    // Only the state that a restore has imported can resume it, so the journal's replicas do not count.
    const earlier = entryOf<RestoreFacts>(journalIn(resourcesOf(await exportState(observed))), "restore");
    if (abandon) return rollback({ ...request, earlier });
    if (earlier?.facts.isRollback)
      return { refusals: [{ message: unfinishedText(earlier), next: earlier.next }] };
    const resumed = discardData ? undefined : earlier;
    const run = await openRestore(request, id === "latest" ? (resumed?.facts.backup ?? id) : id);
    const { manifest, saved, current } = run;
    const result = restoreResult(run);
    const unusable: Refusal[] = commandHooks.flatMap((hooks) => hooks.sharedRestore?.(plan, run) ?? []);
    if (id === "latest" && !resumed)
      unusable.push(
        ...(await newerBackupRefusals(request, run, (one) => essentialGaps(plan, one).length === 0)),
      );
    if (!afterStart.includes(resumed?.phase ?? ""))
      unusable.push(...(await backupRefusals(request, run, plan.services)));
    if (unusable.length > 0) return { report: result.report, refusals: unusable };

    const target = await operationsOf(plan).backup();
    const servers = await target.probe([saved, current]);
    const planned = servers.filter((one) => one.planned);
    // No node has run on the volumes that an unfinished restore is still filling.
    const filling = ["discard", "volumes", "download", "move"].includes(earlier?.phase ?? "")
      ? earlier?.facts.machines
      : [];
    const hasLedgers =
      !resumed && planned.some(({ found, machine }) => found === "data" && !filling?.includes(machine));
    // The command that imported the state has made these checks, and the volumes may be incomplete now.
    const isUnchecked = hasLedgers && discardData && !beforeDiscard.includes(earlier?.phase ?? "");
    if (isUnchecked) await refuseStaleComparison(plan, current);
    const ignored = unreadLedgers(request.accepted)
      .filter(Boolean)
      .map((one) => selectService(plan, one).name);
    const later = await once("later", () => laterStates(run));
    const start = resumed ? current : target.forgetAll(withRevocationsOf([...later, current], saved));
    const refusals = [
      ...restoreRefusals({
        manifest,
        services: savedServices(plan),
        servers,
        marker: earlier && { ...earlier.facts, phase: earlier.phase },
        discardData,
      }),
      ...gapRefusals(run),
      ...[...later, current].flatMap((state) =>
        commandHooks.flatMap((hooks) => hooks.undoneByRestore?.(plan, state) ?? []),
      ),
      ...(await once(`start ${versionOf(current)}`, () =>
        startRefusals(run, resumed ? start : inRestore(start)),
      )),
      ...pendingChanges(stackRef, plan, start),
      ...(await once("sources", () => sourceRefusals(stackRef, saved))),
      ...(isUnchecked ? await lostRevocations({ ...run, saved: later[0] ?? saved }, ignored) : []),
      ...partnerHeightRefusals(
        // Once the restored nodes have started, the heights of others say nothing.
        afterStart.includes(resumed?.phase ?? "")
          ? []
          : commandHooks.flatMap((hooks) => hooks.sharedLedgers?.(plan, [saved, current]) ?? []),
        Object.fromEntries(manifest.blocks.map(({ ledger, number }) => [ledger, number + 1])),
        partnerHeight,
      ),
    ];
    const kept = keptStateOf(earlier);
    const empty = planned.filter(({ found }) => found === "nothing").map(({ name }) => name);
    const inPlace =
      hasLedgers && discardData && refusals.every((one) => typeof one !== "string")
        ? await once("in place", () => checkInPlace(run, empty))
        : undefined;
    const file = stateBackupPath(stackRef, "restore");
    const facts: RestoreFacts = {
      backup: manifest.id,
      discards: discardData,
      previous: kept ?? (inPlace?.hasRoom ? basename(file) : undefined),
      setsAside: kept ? isInVolumes(earlier) : inPlace?.hasRoom === true,
      ...resumed?.facts,
      machines: planned.map(({ machine }) => machine),
    };
    const importState = (state: StateExport) => {
      if (networkOf(state) || facts.previous)
        logProgress(`saved the previous state as ${saveStateBackup(file, networkOf(state) ? state : saved)}`);
      return start;
    };
    const update = (signal: AbortSignal) =>
      withAccepted(plan.stack, ["partner-fork"], () => runUpdate(stackRef, signal));
    const phases: OperationPhase[] = [
      ...clearingPhases(request, target, facts, start, importState),
      ...fillingPhases(run, savedServices(plan), "Repeat the command with --discard-data"),
      { name: "start", update: inMode(stackRef, "recovery"), run: update },
      { name: "verify", run: () => requireBlocks(run) },
      ...(facts.previous
        ? [{ name: "delete-previous", run: async () => target.previousData?.remove(manifest.network) }]
        : []),
      {
        name: "rotate-keys",
        update: inMode(stackRef, "all"),
        run: (signal) => rotateKeys(stackRef, () => update(signal)),
      },
    ];
    const cas = commandHooks.flatMap(
      (hooks) => (networkOf(current) && hooks.removedCas?.(saved, current)) || [],
    );
    const intent = [
      `onto ${planned.map(({ name, host }) => `${name} (${host})`).join(", ")}`,
      discardData &&
        (facts.previous
          ? "stop the network, and keep its data until the restored ledgers are verified"
          : "warning: first delete the network's containers and volumes there"),
      ...ignored.map((name) => `warning: a revocation that only ${name} records is lost`),
      !networkOf(current) &&
        "warning: without a state, a key that was revoked after the latest backup is valid again, unless the stack file lists it",
      ...describeLoss(
        manifest.blocks,
        hasLedgers ? await once("loss", () => survivingLedgers(stackRef, manifest.blocks)) : {},
      ),
      cas.length > 0 &&
        `warning: the backup trusts CAs that were rotated or removed later: ${cas.join(", ")}. Rotate them afterwards`,
    ];
    return {
      ...result,
      intent: [
        listText(
          `stack ${stackRef.stack}: restore backup ${manifest.id}`,
          intent.filter((line) => line !== false),
        ),
      ],
      refusals: [...refusals, ...(inPlace?.refusals ?? [])],
      audit: { backup: manifest.id, discardData },
      lease: reachableQuorums,
      journal: { command: `backup restore ${manifest.id}${partnerHeightArgs(partnerHeight)}`, facts },
      ends: superseded,
      signsWith: start,
      phases,
      // A server may have been exchanged.
      resumeAt:
        resumed?.phase === "download" && String(resumed.facts.machines) !== String(facts.machines)
          ? "volumes"
          : resumed?.phase,
    };
  },
};

const keptStateOf = (entry: JournalEntry<RestoreFacts> | undefined) =>
  entry && !["delete-previous", "rotate-keys"].includes(entry.phase) ? entry.facts.previous : undefined;

const isInVolumes = (entry: JournalEntry<RestoreFacts> | undefined) =>
  entry?.facts.setsAside === true && beforeDiscard.includes(entry.phase);

/** Returns a state as the first update of a restore sees it. */
const inRestore = (state: StateExport) =>
  withJournal(
    state,
    { serial: 0, entries: [{ kind: "restore", phase: "start", since: "", by: "", next: "", facts: {} }] },
    new Date(),
  );

/** Returns the phases that replace the state, and clear the servers if the restore is in place. */
function clearingPhases(
  { context: { plan } }: OperationRequest<unknown>,
  target: BackupOperations,
  { discards, setsAside }: RestoreFacts,
  start: StateExport,
  edit: (state: StateExport) => StateExport,
): OperationPhase[] {
  const network = networkOf(start) ?? "";
  // A reused server may have the revision of an update that followed the backup.
  const run = () =>
    acceptStaleState(plan, start).then(() => removeJobs(plan, discards ? savedServices(plan) : []));
  return [
    { name: "import-state", edit, run },
    ...(setsAside ? [{ name: "set-aside", run: async () => target.previousData?.setAside(network) }] : []),
    ...(discards ? [{ name: "discard", run: () => target.discard(network) }] : []),
  ];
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

/** Gives up a restore. If the previous data was kept, returns it and its state, and leaves the start to `pulumi up`. */
async function rollback(
  request: OperationRequest<RestoreFacts>,
): Promise<Procedure<RestoreFacts> | Assessment> {
  const {
    stackRef,
    observed,
    context: { plan },
    earlier,
  } = request;
  const kept = keptStateOf(earlier);
  if (!earlier || (!kept && afterStart.includes(earlier.phase))) return abandonment(request);
  if (!kept)
    return {
      refusals: [
        {
          message: `there is no previous data to return to, and ${unfinishedText(earlier)}`,
          next: earlier.next,
        },
      ],
    };
  const file = join(dirname(stackRef.file), ".consortium", basename(kept));
  const isResumed = earlier.facts.isRollback;
  if (!isResumed && !existsSync(file))
    return {
      refusals: [`${file} is missing. Copy it from the machine of ${earlier.by}, who started the restore`],
    };
  const [target, current] = await Promise.all([operationsOf(plan).backup(), exportState(observed)]);
  const previous: StateExport | undefined = isResumed ? undefined : JSON.parse(readFileSync(file, "utf8"));
  const start = previous ? target.forgetAll(withRevocationsOf([current], previous)) : current;
  const network = networkOf(start) ?? "";
  const facts = isResumed
    ? earlier.facts
    : {
        ...earlier.facts,
        setsAside: isInVolumes(earlier),
        isRollback: true as const,
        // The containers of a hibernation are gone.
        resumes: journalIn(resourcesOf(start)).entries.filter(
          ({ kind }) => kind !== "hibernate" && superseded.includes(kind),
        ),
      };
  const update = `pulumi up --stack ${stackRef.stack}`;
  const [waiting] = unfinishedIn({ serial: 0, entries: facts.resumes ?? [] });
  // Unlike a recovery, a migration creates no containers.
  const next =
    waiting?.kind === "migrate"
      ? `${acceptance(plan.stack, "unfinished-operation")} ${update}, then ${waiting.next}`
      : (waiting?.next ?? update);
  return {
    intent: [
      `stack ${stackRef.stack}: delete what was restored, with any new transactions, and return to the data from before ${earlier.since}`,
    ],
    refusals: [
      ...(await startRefusals({ stackRef, plan }, inRestore(start))),
      ...pendingChanges(stackRef, plan, start),
      ...(previous ? await sourceRefusals(stackRef, previous) : []),
    ],
    confirm: { question: "Type the stack's name to continue:", answer: stackRef.label },
    audit: { abandon: true },
    lease: reachableQuorums,
    journal: { command: `backup restore ${facts.backup} --abandon`, facts, resumes: facts.resumes },
    ends: superseded,
    signsWith: start,
    phases: [
      ...clearingPhases(request, target, facts, start, () => start),
      {
        name: "volumes",
        update: inMode(stackRef, "volumes"),
        run: (signal) => createVolumes(stackRef, signal),
      },
      {
        name: "move-back",
        run: async () =>
          target.previousData?.moveBack(network).then(() => target.previousData?.remove(network)),
      },
    ],
    resumeAt: isResumed && earlier.phase,
    finish: async () => ({ text: `the previous data is back. Next: ${next}\n` }),
  };
}
