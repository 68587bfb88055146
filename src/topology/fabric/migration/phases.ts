import { storedPaths } from "../../../runtime/stored-names.js";

/** The phases of each migration. Every phase can be repeated. */
const migrationPhases = {
  /** From Kafka. */
  "to raft": ["maintenance", "copy", "start", "type", "switch", "try", "open", "deliver"],
  /** From Raft. */
  "to bft": ["maintenance", "copy", "start", "type", "switch", "open", "deliver", "peers"],
} as const;

/** The phases of a rollback to the previous consensus. */
const rollbackPhases = ["restore", "start", "reopen"] as const;

/** The direction of a forward migration. */
export type ForwardDirection = keyof typeof migrationPhases;

/** A migration phase. docs/guides/migrate-raft.md describes each one. */
export type Phase = (typeof migrationPhases)[ForwardDirection][number] | (typeof rollbackPhases)[number];

/** The direction of a migration or rollback. */
export type MigrationDirection = ForwardDirection | "back";

/** The progress of a migration. */
export interface Progress {
  readonly direction: MigrationDirection;
  /** The last phase started, or `done` after the migration. A completed rollback leaves no record. */
  readonly phase: Phase | "done";
}

/** The remaining phases, or the reason for refusing that direction. */
export type RemainingPhases = { readonly phases: readonly Phase[] } | { readonly refused: string };

/** Returns the record, unless it belongs to a completed migration in another direction. */
export function recordOf<Record extends Progress>(
  direction: ForwardDirection,
  found: Record | undefined,
): Record | undefined {
  return found?.phase === "done" && found.direction !== direction ? undefined : found;
}

/** Returns the phases to run, given the progress of earlier runs. */
export function remainingPhases(direction: MigrationDirection, found: Progress | undefined): RemainingPhases {
  if (direction !== "back") {
    if (!found) return { phases: migrationPhases[direction] };
    if (found.direction === "back")
      return { refused: "a rollback is in progress; finish that first by running the command with --back" };
    if (found.direction !== direction)
      return { refused: `a migration ${found.direction} is in progress; finish that first` };
    return { phases: phasesFrom(migrationPhases[direction], found.phase) };
  }
  if (!found) return { refused: "there is nothing to roll back: no migration was started" };
  if (found.direction === "back") return { phases: phasesFrom(rollbackPhases, found.phase) };
  switch (found.phase) {
    // The backups may be incomplete, and nothing needs restoring yet.
    case "maintenance":
    case "copy":
    case "start":
      return { phases: phasesFrom(rollbackPhases, "start") };
    case "type":
    case "switch":
    case "try":
      return { phases: rollbackPhases };
    default:
      return {
        refused: "the channels are open again, so peers may have blocks that the backups do not have",
      };
  }
}

/**
 * Selects the effective migration record from the servers' records. Each phase is recorded before it starts, so an
 * interruption leaves at most two consecutive states. Any other combination is refused, because a single server's
 * record must never cause old volumes to be restored or a phase to be skipped.
 * @param forward the forward migration that is being run or rolled back
 * @param direction the requested direction
 * @param records by server; undefined for one that has none
 */
export function agreedRecord<Kept extends Progress>(
  forward: ForwardDirection,
  direction: MigrationDirection,
  records: Readonly<Record<string, Kept | undefined>>,
): { readonly record: Kept | undefined } | { readonly refused: string } {
  const all = Object.values(records).map((record) => recordOf(forward, record));
  const present = all.filter((record) => record !== undefined);
  // A replaced server has no record.
  const counted = present.length > all.length / 2 ? present : all;
  const states = [...new Map(counted.map((record) => [stateOf(record), record])).values()];
  if (present.every(isValid)) {
    if (states.length <= 1) return { record: states[0] };
    for (const [index, earlier] of states.length === 2 ? states.entries() : []) {
      const later = states[1 - index];
      if (!successors(forward, earlier).includes(stateOf(later))) continue;
      // A rollback may have skipped this phase, because the backups were incomplete.
      if (earlier?.phase === "restore") {
        const votes = present.filter(({ phase }) => phase === "restore").length;
        return { record: votes > all.length / 2 ? earlier : later };
      }
      // Repeating any other phase is safe. The later record determines whether a rollback is still possible.
      const startsRollback =
        earlier?.direction !== "back" && (direction === "back" || later?.direction === "back");
      return { record: startsRollback ? later : earlier };
    }
  }
  const output = Object.entries(records).map(([server, record]) => `${server}: ${stateOf(record)}`);
  return {
    refused:
      `the servers' migration records disagree or are invalid (${output.join("; ")}). ` +
      `Investigate, then copy ${storedPaths("STACK").record("migration")} from a server with the correct record`,
  };
}

const stateOf = (record: Progress | undefined) =>
  record ? `${record.direction}, ${record.phase}` : "no record";

function isValid({ direction, phase }: Progress): boolean {
  const phases: readonly string[] =
    direction === "back"
      ? rollbackPhases
      : Object.hasOwn(migrationPhases, direction)
        ? [...migrationPhases[direction], "done"]
        : [];
  return phases.includes(phase);
}

/** Returns the states that can be recorded directly after this one. */
function successors(forward: ForwardDirection, record: Progress | undefined): string[] {
  if (!record) return [stateOf({ direction: forward, phase: migrationPhases[forward][0] })];
  const { direction, phase } = record;
  const [, next] = phasesFrom(direction === "back" ? rollbackPhases : migrationPhases[direction], phase);
  if (direction === "back") return [stateOf(next && { direction, phase: next })];
  const left = remainingPhases("back", record);
  const firstRollbackPhase = "phases" in left ? left.phases.slice(0, 1) : [];
  return [
    stateOf({ direction, phase: next ?? "done" }),
    ...firstRollbackPhase.map((first) => stateOf({ direction: "back", phase: first })),
  ];
}

function phasesFrom(direction: readonly Phase[], phase: Progress["phase"]): readonly Phase[] {
  return phase === "done" ? [] : direction.slice(direction.indexOf(phase));
}
