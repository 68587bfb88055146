/** What the restores of a whole network observe, refuse and announce. */

import { unreadLedgers } from "../../actions/risks.js";
import { withinProgram } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import { versionOf } from "../../state/export.js";
import { type JournalEntry, type StoredEntry, withJournal } from "../../state/journal.js";
import type { OperationKind } from "../../state/phases.js";
import { networkOf, statusIn } from "../../state/status.js";
import type { Heights } from "../../topology/health/quorum/rules.js";
import { savedServices } from "../../topology/plan/backup.js";
import { commandHooks } from "../networks.js";
import {
  type ObservedBy,
  type OperationRequest,
  type Procedure,
  type Refusal,
  Refused,
  reachableQuorums,
} from "../operation.js";
import { partnerHeightArgs, partnerHeightRefusals } from "../partner-heights.js";
import { pendingChanges } from "../recovery/update.js";
import { selectService } from "../selection.js";
import { requireMachinesToRecover } from "../stack/require-plan.js";
import { stateBackupPath } from "../stack/state-backup.js";
import { operationsOf } from "../target.js";
import { listText } from "../text/lines.js";
import { describeLoss, survivingLedgers } from "./ledgers.js";
import {
  essentialGaps,
  gapRefusals,
  hasStarted,
  restoreRefusals,
  sourceRefusals,
  stageOf,
  startRefusals,
} from "./restore-checks.js";
import { laterStates, withRevocationsOf } from "./restore-state.js";
import {
  backupRefusals,
  newerBackupRefusals,
  openRestore,
  type Restore,
  restoreResult,
} from "./restore-volumes.js";

export interface RestoreArgs {
  /** A backup's ID, or `latest`. */
  readonly id: string;
  readonly discardData?: true;
  readonly abandon?: true;
  readonly partnerHeight?: Heights;
}

export interface RestoreFacts {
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
  readonly resumes?: readonly StoredEntry[];
}

export type NetworkRequest = OperationRequest<RestoreFacts>;
type RestoreEntry = JournalEntry<RestoreFacts>;

/** Everything that a restore has observed, and what it records. */
export interface NetworkRestore {
  readonly run: Restore;
  readonly args: RestoreArgs;
  readonly servers: ObservedBy<typeof probeServers>;
  readonly update: ObservedBy<typeof observeFirstUpdate>;
  /** The refusals for revocations that only the ledgers have. */
  readonly revocations?: readonly Refusal[];
  /** The lines that describe the blocks that are lost. */
  readonly loss: readonly string[];
  readonly facts: RestoreFacts;
}

/** A restore replaces whatever these were working on. */
export const superseded: readonly OperationKind[] = [
  "purge",
  "hibernate",
  "migrate",
  "recover node",
  "recover quorum",
  "restore-service",
];

/** Returns the file of the previous state, as long as the restore can return to the previous data. */
export const keptStateOf = (entry: RestoreEntry | undefined) =>
  stageOf(entry) === "final" ? undefined : entry?.facts.previous;

/** Checks whether the previous data has yet to be set aside. */
export const isInVolumes = (entry: RestoreEntry | undefined) =>
  entry?.facts.setsAside === true && stageOf(entry) === "previous";

/** Opens a backup. @throws Refused if it is unusable. That comes first, because other refusals' remedies delete data */
export async function openBackup(request: NetworkRequest, id: string): Promise<Restore> {
  const run = await openRestore(request, id);
  const isUsable = (later: Restore["manifest"]) => essentialGaps(run.plan, later).length === 0;
  return unlessUnusable(run, [
    ...(id === "latest" ? await newerBackupRefusals(request, run, isUsable) : []),
    ...(await backupRefusals(request, run, run.plan.services)),
  ]);
}

/** Like {@link openBackup}, for an unfinished restore. `latest` is its backup, which started nodes no longer need. */
export async function reopenBackup(
  request: NetworkRequest,
  earlier: RestoreEntry,
  id: string,
): Promise<Restore> {
  const run = await openRestore(request, id === "latest" ? earlier.facts.backup : id);
  return unlessUnusable(
    run,
    hasStarted(earlier) ? [] : await backupRefusals(request, run, run.plan.services),
  );
}

function unlessUnusable(run: Restore, problems: readonly Refusal[]): Restore {
  const all = [
    ...commandHooks.flatMap((hooks) => hooks.partners.restoreRefusals?.(run.plan, run) ?? []),
    ...problems,
  ];
  if (all.length > 0) throw new Refused(all, restoreResult(run).report);
  return run;
}

/** Inspects the planned servers, and those that the backup or the state names. */
export async function probeServers({ stackRef, plan, saved, current }: Restore) {
  requireMachinesToRecover(stackRef, plan);
  const all = await (await operationsOf(plan).backup()).probe([saved, current]);
  const planned = all.filter((one) => one.planned);
  return {
    all,
    planned,
    machines: planned.map(({ machine }) => machine),
    /** The planned machines that have data of the stack. */
    withData: planned.filter(({ found }) => found === "data").map(({ machine }) => machine),
    /** The names of the planned servers that have none. */
    empty: planned.filter(({ found }) => found === "nothing").map(({ name }) => name),
  };
}

/** The state from which the nodes start, and the same state with the journal that their update will find. */
interface StartState {
  readonly state: StateExport;
  readonly withJournal: StateExport;
}

/** Returns the backup's state with all later revocations, and without what the servers had. */
export async function stateToImport({ once }: NetworkRequest, run: Restore): Promise<StartState> {
  const later = await once("later", () => laterStates(run));
  const state = (await operationsOf(run.plan).backup()).forgetAll(
    withinProgram(run.current, withRevocationsOf([...later, run.current], run.saved)),
  );
  return { state, withJournal: inRestore(state) };
}

/** Evaluates the update that starts the nodes. It would otherwise fail only after the data is deleted. */
export async function observeFirstUpdate(
  { once, accepted }: NetworkRequest,
  run: Restore,
  start: StartState,
) {
  const { stackRef, plan, saved, current } = run;
  const { state } = start;
  const later = await once("later", () => laterStates(run));
  return {
    state,
    /** The state of the network's latest backup. */
    latest: later[0] ?? saved,
    previousStateFile: stateBackupPath(stackRef, "restore"),
    /** The nodes whose ledgers the operator has excluded from the checks. */
    unread: unreadLedgers(accepted)
      .filter(Boolean)
      .map((one) => selectService(plan, one).name),
    refusals: [
      ...[...later, current].flatMap((one) =>
        commandHooks.flatMap((hooks) => hooks.backup.undoneByRestore?.(plan, statusIn(one)) ?? []),
      ),
      ...(await once(`start ${versionOf(current)}`, () => startRefusals(run, start.withJournal))),
      ...pendingChanges(stackRef, plan, state),
      ...(await once("sources", () => sourceRefusals(stackRef, saved))),
    ],
  };
}

/** Returns a state as the first update of a restore sees it. */
export const inRestore = (state: StateExport) =>
  withJournal(
    state,
    { serial: 0, entries: [{ kind: "restore", phase: "start", since: "", by: "", next: "", facts: {} }] },
    new Date(),
  );

/** Describes the blocks after the backup. @param ledgers the machines on which nodes have run */
export async function observeLoss(
  { once }: NetworkRequest,
  { stackRef, manifest: { blocks } }: Restore,
  ledgers: readonly string[],
) {
  return describeLoss(
    blocks,
    ledgers.length > 0 ? await once("loss", () => survivingLedgers(stackRef, blocks)) : {},
  );
}

/** @param resumed the entry of the restore that continues */
export function networkRefusals(
  { run, args, servers, update, revocations = [] }: Omit<NetworkRestore, "loss" | "facts">,
  resumed: RestoreEntry | undefined,
): Refusal[] {
  const { plan, manifest, saved, current } = run;
  // Once the restored nodes have started, the heights of others say nothing.
  const shared = hasStarted(resumed)
    ? []
    : commandHooks.flatMap(
        (hooks) => hooks.partners.sharedLedgers?.(plan, [saved, current].map(statusIn)) ?? [],
      );
  const heights = Object.fromEntries(manifest.blocks.map(({ ledger, number }) => [ledger, number + 1]));
  return [
    ...restoreRefusals({
      manifest,
      services: savedServices(plan),
      servers: servers.all,
      marker: resumed && { ...resumed.facts, phase: resumed.phase },
      discardData: args.discardData === true,
    }),
    ...gapRefusals(run),
    ...update.refusals,
    ...revocations,
    ...partnerHeightRefusals(shared, heights, args.partnerHeight),
  ];
}

/** Returns a restore's procedure without its phases. */
export function describeRestore({
  run,
  args,
  servers,
  update,
  loss,
  facts,
}: NetworkRestore): Omit<Procedure<RestoreFacts, "restore">, "phases"> {
  const { stackRef, manifest, saved, current } = run;
  const hasState = networkOf(current) !== undefined;
  const cas = hasState ? commandHooks.flatMap((hooks) => hooks.backup.removedCas(saved, current)) : [];
  const intent = [
    `onto ${servers.planned.map(({ name, host }) => `${name} (${host})`).join(", ")}`,
    args.discardData === true &&
      (facts.previous
        ? "stop the network, and keep its data until the restored ledgers are verified"
        : "warning: first delete the network's containers and volumes there"),
    ...update.unread.map((name) => `warning: a revocation that only ${name} records is lost`),
    !hasState &&
      "warning: without a state, a key that was revoked after the latest backup is valid again, unless the stack file lists it",
    ...loss,
    cas.length > 0 &&
      `warning: the backup trusts CAs that were rotated or removed later: ${cas.join(", ")}. Rotate them afterwards`,
  ].filter((line) => line !== false);
  return {
    ...restoreResult(run),
    intent: [listText(`stack ${stackRef.stack}: restore backup ${manifest.id}`, intent)],
    audit: { backup: manifest.id, discardData: args.discardData === true },
    lease: reachableQuorums,
    journal: { command: `backup restore ${manifest.id}${partnerHeightArgs(args.partnerHeight)}`, facts },
    ends: superseded,
    signsWith: update.state,
  };
}
