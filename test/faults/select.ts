import type { Scenario } from "./scenario.js";
import type { Random } from "./seeded-random.js";

/** The scenario selection from the command line. */
export interface ScenarioSelection {
  /** Scenario names. Empty selects all. */
  readonly only: readonly string[];
  /** Sample size. Without `only`, the sample is drawn from scenarios that start with a running Kafka network. */
  readonly few?: number;
}

type Selectable = Pick<Scenario, "name" | "starts" | "testEnv">;

/**
 * Selects scenarios in declaration order, because later scenarios reuse the network that earlier ones deploy.
 * @throws Error for an unknown scenario, with the valid names
 */
export function selectScenarios<T extends Selectable>(
  scenarios: readonly T[],
  desired: ScenarioSelection,
  chance: Random,
): T[] {
  const names = scenarios.map(({ name }) => name);
  const unknown = desired.only.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`unknown scenario ${unknown}: choose from ${names.join(", ")}`);
  const named = scenarios.filter(({ name }) => desired.only.length === 0 || desired.only.includes(name));
  if (desired.few === undefined) return named;
  // Sample from one test environment, because creating a second one takes longer than running a scenario.
  const left = named.filter(
    ({ starts, testEnv }) => desired.only.length > 0 || (starts === "network" && testEnv === "kafka"),
  );
  const chosen = new Set<T>();
  while (chosen.size < desired.few && left.length > 0)
    for (const one of left.splice(Math.floor(chance() * left.length), 1)) chosen.add(one);
  return scenarios.filter((scenario) => chosen.has(scenario));
}
