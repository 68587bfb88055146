import type { Scenario } from "./scenario.js";

/**
 * Selects scenarios in declaration order.
 * @param only their names. Empty selects all
 * @throws Error for an unknown scenario, with the valid names
 */
export function selectScenarios<T extends Pick<Scenario, "name">>(
  scenarios: readonly T[],
  only: readonly string[],
): T[] {
  const names = scenarios.map(({ name }) => name);
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`unknown scenario ${unknown}: choose from ${names.join(", ")}`);
  return scenarios.filter(({ name }) => only.length === 0 || only.includes(name));
}

/** The longest recorded scenario takes 50 minutes, so this many fit into one job of the scheduled workflow. */
const shardSize = 5;

/** Splits scenarios into groups of names for separate machines. Each group needs only one test environment. */
export function shardsOf(scenarios: readonly Pick<Scenario, "name" | "testEnv">[]): string[][] {
  return [...new Set(scenarios.map(({ testEnv }) => testEnv))].flatMap((environment) => {
    const names = scenarios.filter(({ testEnv }) => testEnv === environment).map(({ name }) => name);
    return names.flatMap((_, at) => (at % shardSize === 0 ? [names.slice(at, at + shardSize)] : []));
  });
}
