import type { EnvironmentName } from "./environments.js";
import type { Findings } from "./result.js";
import type { Random } from "./seeded-random.js";
import type { TestEnvironment } from "./test-environment.js";

/** The context passed to a scenario. */
export interface ScenarioContext {
  readonly testEnv: TestEnvironment;
  readonly chance: Random;
  readonly seed: number;
  /** Number of steps in a randomised scenario. Undefined selects the scenario's default. */
  readonly steps: number | undefined;
  readonly findings: Findings;
}

/** A fault scenario and its invariants. */
export interface Scenario {
  /** Kebab-case name. */
  readonly name: string;
  /** Description for the report. */
  readonly title: string;
  /** Invariants, for the report. */
  readonly holds: string;
  /** Initial state of the hosts. */
  readonly starts: "nothing" | "network";
  readonly testEnv: EnvironmentName;
  /** Injects the fault. An exception is recorded as a problem. */
  run(stage: ScenarioContext): Promise<void>;
}
