import type { Chance } from "./chance.js";
import type { Trial } from "./trial.js";

/** The scenario selection from the command line. */
export interface Wanted {
  /** Scenario names. Empty selects all. */
  readonly only: readonly string[];
  /** Sample size. Without `only`, the sample is drawn from scenarios that start with a running Kafka network. */
  readonly few?: number;
}

type Choosable = Pick<Trial, "name" | "starts" | "bed">;

/**
 * Selects scenarios in declaration order: those that start empty leave a network for the later ones.
 * @throws Error for an unknown scenario, with the valid names
 */
export function choose<T extends Choosable>(trials: readonly T[], wanted: Wanted, chance: Chance): T[] {
  const names = trials.map(({ name }) => name);
  const unknown = wanted.only.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`unknown scenario ${unknown}: choose from ${names.join(", ")}`);
  const named = trials.filter(({ name }) => wanted.only.length === 0 || wanted.only.includes(name));
  if (wanted.few === undefined) return named;
  // Use one test environment: creating another takes longer than a scenario.
  const left = named.filter(
    ({ starts, bed }) => wanted.only.length > 0 || (starts === "network" && bed === "kafka"),
  );
  const chosen = new Set<T>();
  while (chosen.size < wanted.few && left.length > 0)
    for (const one of left.splice(Math.floor(chance() * left.length), 1)) chosen.add(one);
  return trials.filter((trial) => chosen.has(trial));
}
