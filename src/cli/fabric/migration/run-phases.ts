import type { MigrationDirection, Phase, Progress } from "../../../topology/fabric/migration/phases.js";

/** Callbacks that run and record phases. */
export interface PhaseCallbacks {
  /** Records the phase that is about to start, or that all are complete. */
  record(phase: Progress["phase"]): Promise<void>;
  /** Deletes the migration record. */
  forget(): Promise<void>;
  run(phase: Phase): Promise<void>;
}

/** Runs the phases in order and records each before it starts. A completed rollback deletes the record. */
export async function runPhases(
  phases: readonly Phase[],
  way: MigrationDirection,
  { record, forget, run }: PhaseCallbacks,
): Promise<void> {
  for (const phase of phases) {
    await record(phase);
    await run(phase);
  }
  if (way === "back") await forget();
  else await record("done");
}
