import type { Bed } from "./bed.js";
import type { BedName } from "./beds.js";
import type { Chance } from "./chance.js";
import type { Findings } from "./result.js";

/** The context passed to a scenario. */
export interface Stage {
  readonly bed: Bed;
  readonly chance: Chance;
  readonly seed: number;
  /** Number of steps in a randomised scenario. */
  readonly steps: number;
  readonly findings: Findings;
}

/** A fault scenario and its invariants. */
export interface Trial {
  /** Kebab-case name. */
  readonly name: string;
  /** Description for the report. */
  readonly title: string;
  /** Invariants, for the report. */
  readonly holds: string;
  /** Initial state of the hosts. A scenario may leave a network running. */
  readonly starts: "nothing" | "network";
  readonly bed: BedName;
  /** Injects the fault. An exception is recorded as a problem. */
  run(stage: Stage): Promise<void>;
}
