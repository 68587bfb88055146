/**
 * The table of operations and their phases, and of what may run while one of them is unfinished. Journals store these
 * names, so they never change.
 */

import { channelDeletionPhases } from "./stored-names.js";

export type OperationKind =
  | "pulumi up"
  | "certs publish"
  | "renewal"
  | "rotation"
  | "move"
  | "start"
  | "stop"
  | "restart"
  | "patch"
  | "hibernate"
  | "wake"
  | "backup create"
  | "backup prune"
  | "backup rehearse"
  | "restore"
  | "restore-service"
  | "restore-state"
  | "recover node"
  | "recover quorum"
  | "recover server"
  | "recover update"
  | "migrate"
  | "channel delete"
  | "channel unjoin"
  | "volumes delete"
  | "purge";

/**
 * What the volumes hold during a restore.
 * - `previous`: the data from before the restore.
 * - `filling`: partial data, on which no node has run.
 * - `starting`: the backup's data. Nodes may be running, with the backup's settings.
 * - `started`: the same, but updates follow the usual rules again.
 * - `final`: the same, and the previous data is given up.
 */
export type RestoreStage = "previous" | "filling" | "starting" | "started" | "final";

/** The IDs of `--accept` with which an operation runs during another one. */
type Override = "unfinished-operation" | "pending-changes";

interface PhaseRow {
  /** What may run during this phase, in addition to what its operation allows. */
  readonly allows?: readonly OperationKind[];
  readonly restoreStage?: RestoreStage;
  /** Set if `--abandon` loses nothing here: `status` then names the commands that remain. */
  readonly canAbandon?: true;
  /** Set if the entry is only a record: it blocks nothing, and no command must continue it. */
  readonly isFinished?: true;
  /** Replaces "KIND is not finished" in messages. */
  readonly summary?: string;
  /** Set if the phase deletes the state and the servers' records, and thereby ends the journal. */
  readonly deletesJournal?: true;
}

interface OperationRow {
  /** In the order in which they run. A run may omit some. */
  readonly phases: Readonly<Record<string, PhaseRow>>;
  /** What may run during all its phases. It may always continue itself. */
  readonly allows?: readonly OperationKind[];
  /** What may run during all its phases if the operator accepts an ID. */
  readonly overrides?: Readonly<Partial<Record<OperationKind, Override>>>;
  /** Set if any operation may be waiting for this one, so that none excludes it. */
  readonly runsDuringAny?: true;
  /** Set if it leaves at most stopped services behind. Its entry only lets it resume. */
  readonly blocksNothing?: true;
  /** Set if `pulumi up` continues it. It is not in the journal, but follows from the state. */
  readonly isDeclarative?: true;
  /** Set if it can begin during another operation, and then waits until that one is finished. */
  readonly yields?: true;
}

/** The network may serve, so its nodes can be started, stopped and rebuilt, and it must get its revocations. */
const whileServing = ["start", "stop", "restart", "recover node", "recover quorum", "certs publish"] as const;

const canAbandon = true;

const operations = {
  "pulumi up": { phases: {} },
  "certs publish": { phases: { publish: {} } },
  // It leaves the same state as a failed `pulumi up`, which any command may repair.
  renewal: { phases: { update: { isFinished: true }, result: { isFinished: true } } },
  rotation: {
    isDeclarative: true,
    yields: true,
    allows: [
      ...whileServing,
      "renewal",
      "patch",
      "restore-service",
      "hibernate",
      "wake",
      "backup create",
      "backup prune",
      "backup rehearse",
      "volumes delete",
    ],
    phases: {},
  },
  /** A ledger's move to a new `dataDirectory`. */
  move: {
    isDeclarative: true,
    // The others would read or write the new, empty volume. A rebuild may be meant to fill it.
    allows: ["start", "stop", "restart", "wake", "certs publish"],
    overrides: {
      "recover node": "pending-changes",
      "recover quorum": "pending-changes",
      "restore-service": "pending-changes",
    },
    phases: { copy: {} },
  },
  start: { phases: { "end-pauses": {}, start: {} } },
  stop: { phases: { "cancel-restarts": {}, stop: {} } },
  restart: { phases: { restart: {} } },
  /** Its first two phases repeat for each server. */
  patch: { blocksNothing: true, phases: { patch: {}, start: {}, "release-volumes": {} } },
  hibernate: {
    allows: ["wake", "stop", "backup prune"],
    phases: { stop: {}, hibernated: { summary: "the network is hibernated" } },
  },
  wake: { phases: { start: {} } },
  "backup create": { phases: { "start-stopped": {}, save: {} } },
  "backup prune": { phases: { prune: {} } },
  "backup rehearse": { phases: { rehearse: {} } },
  restore: {
    runsDuringAny: true,
    phases: {
      "import-state": { restoreStage: "previous", allows: ["certs publish"] },
      "set-aside": { restoreStage: "previous" },
      discard: { restoreStage: "filling" },
      volumes: { restoreStage: "filling" },
      download: { restoreStage: "filling" },
      move: { restoreStage: "filling" },
      start: { restoreStage: "starting", allows: whileServing },
      verify: { restoreStage: "started", allows: whileServing },
      "accept-loss": { restoreStage: "started", allows: whileServing },
      "delete-previous": { restoreStage: "final", allows: whileServing },
      "rotate-keys": { restoreStage: "final", allows: whileServing },
      /** The last phase of a rollback. */
      "move-back": {},
    },
  },
  "restore-service": {
    allows: ["certs publish", "backup create"],
    phases: {
      reset: { canAbandon },
      // A service that is being restored has no container, so `start` cannot affect it.
      volumes: { allows: ["start"], canAbandon },
      download: { allows: ["start"], canAbandon },
      move: { allows: ["start"] },
      start: { allows: whileServing, canAbandon },
      "delete-download": {},
    },
  },
  "restore-state": { runsDuringAny: true, phases: { "import-state": {} } },
  "recover node": {
    // Its update stops at a service that has lost its data, as do those of `recover quorum` and `channel delete`.
    allows: [...whileServing, "restore-service", "backup create", "backup prune"],
    phases: {
      prepare: { canAbandon },
      waiting: { canAbandon },
      rebuild: { canAbandon },
      "release-voters": { canAbandon },
    },
  },
  "recover quorum": {
    allows: ["backup prune"],
    phases: {
      volumes: { canAbandon },
      copy: {},
      start: { allows: [...whileServing, "restore-service"], canAbandon },
    },
  },
  "recover server": { runsDuringAny: true, phases: { "edit-state": {} } },
  "recover update": {
    runsDuringAny: true,
    phases: {
      unlock: {},
      "remove-containers": {},
      "remove-networks": {},
      prepare: {},
      "clear-pending": {},
      refresh: {},
      "retain-images": {},
      "copy-journal": {},
      "accept-state": {},
    },
  },
  migrate: {
    allows: ["backup prune"],
    // A phase may need a service to be restarted or recreated first.
    overrides: {
      start: "unfinished-operation",
      stop: "unfinished-operation",
      restart: "unfinished-operation",
      "pulumi up": "unfinished-operation",
    },
    phases: {
      maintenance: {},
      copy: {},
      start: {},
      type: {},
      switch: {},
      try: {},
      open: {},
      deliver: { allows: ["certs publish"] },
      peers: { allows: ["certs publish"] },
      done: { isFinished: true },
      /** These belong to a rollback. */
      restore: {},
      reopen: {},
    },
  },
  "channel delete": {
    // It may need an update to recreate a node. That update ignores the channel, and refuses to add it back.
    allows: [...whileServing, "pulumi up", "restore-service", "backup create"],
    phases: channelDeletionPhases,
  },
  "channel unjoin": { phases: { unjoin: {} } },
  "volumes delete": { phases: { delete: {} } },
  purge: { runsDuringAny: true, phases: { "delete-volumes": {}, destroy: { deletesJournal: true } } },
} satisfies Record<OperationKind, OperationRow>;

/** The phases of one kind of operation, or by default those of all. */
export type PhaseName<Kind extends OperationKind = OperationKind> = Kind extends OperationKind
  ? keyof (typeof operations)[Kind]["phases"]
  : never;

/** An operation in progress. A later version may have written names that this one lacks. */
interface Position {
  readonly kind: string;
  readonly phase: string;
}

const rows: ReadonlyMap<string, OperationRow> = new Map(Object.entries(operations));

/** The kinds that a command runs. */
export const commandKinds = [...rows]
  .filter(([, { phases, isDeclarative }]) => !isDeclarative && Object.keys(phases).length > 0)
  .map(([kind]) => kind);

/** Returns the properties of a phase. An unknown phase has none, and so allows the least. */
export function phaseOf({ kind, phase }: Position): PhaseRow {
  return rows.get(kind)?.phases[phase] ?? {};
}

/** Checks whether `pulumi up` continues this work. */
export const isDeclarative = ({ kind }: Pick<Position, "kind">) => rows.get(kind)?.isDeclarative === true;

/** Checks whether every other operation and update may ignore this work. */
export const blocksNothing = ({ kind }: Pick<Position, "kind">) => rows.get(kind)?.blocksNothing === true;

/** Returns the unfinished work that excludes an operation, each with the ID that overrides it, if there is one. */
export function conflictsOf<Work extends Position>(
  kind: OperationKind,
  unfinished: readonly Work[],
): (Work & { readonly accept: Override | undefined })[] {
  if (rows.get(kind)?.runsDuringAny) return [];
  const hasBegun = unfinished.some((work) => work.kind === kind);
  return unfinished.flatMap((work) => {
    const { allows = [], overrides, yields } = rows.get(work.kind) ?? {};
    const isAllowed =
      work.kind === kind ||
      blocksNothing(work) ||
      (hasBegun && yields) ||
      [...allows, ...(phaseOf(work).allows ?? [])].includes(kind);
    return isAllowed ? [] : [{ ...work, accept: overrides?.[kind] }];
  });
}
