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

function phasesFrom(direction: readonly Phase[], phase: Progress["phase"]): readonly Phase[] {
  return phase === "done" ? [] : direction.slice(direction.indexOf(phase));
}
