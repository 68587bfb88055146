import { expect, test } from "vitest";
import { seededRandom } from "./seeded-random.js";
import { selectScenarios } from "./select.js";

const scenarios = [
  { name: "first", starts: "nothing", testEnv: "kafka" },
  { name: "one", starts: "network", testEnv: "kafka" },
  { name: "two", starts: "network", testEnv: "kafka" },
  { name: "three", starts: "network", testEnv: "kafka" },
  { name: "big", starts: "network", testEnv: "kafka13" },
] as const;
const names = (chosen: readonly { readonly name: string }[]) => chosen.map(({ name }) => name);
/** Always picks the first remaining element. */
const first = () => 0;
/** Always picks the last remaining element. */
const last = () => 0.999;

test("all scenarios run by default", () => {
  expect(names(selectScenarios(scenarios, { only: [] }, first))).toEqual([
    "first",
    "one",
    "two",
    "three",
    "big",
  ]);
});

test("named scenarios run in declaration order, not in argument order", () => {
  expect(names(selectScenarios(scenarios, { only: ["big", "first"] }, first))).toEqual(["first", "big"]);
});

test.each([
  { chance: first, few: 2, chosen: ["one", "two"] },
  { chance: last, few: 2, chosen: ["two", "three"] },
  { chance: first, few: 9, chosen: ["one", "two", "three"] },
])(
  "--few $few draws only from the scenarios that start with a running four-host network",
  ({ chance, few, chosen }) => {
    expect(names(selectScenarios(scenarios, { only: [], few }, chance))).toEqual(chosen);
  },
);

test("--few can draw any scenario that is named with --only", () => {
  expect(names(selectScenarios(scenarios, { only: ["big", "first"], few: 1 }, first))).toEqual(["first"]);
});

test("an unknown name is rejected with a list of the valid names", () => {
  expect(() => selectScenarios(scenarios, { only: ["one", "four"] }, first)).toThrow(
    "unknown scenario four: choose from first, one, two, three, big",
  );
});

test("the generator is deterministic per seed and returns values in [0, 1)", () => {
  const some = (seed: number) => {
    const chance = seededRandom(seed);
    return Array.from({ length: 1000 }, () => chance());
  };
  expect(some(7)).toEqual(some(7));
  expect(some(8)).not.toEqual(some(7));
  expect(some(7).every((number) => number >= 0 && number < 1)).toBe(true);
  expect(some(7).filter((number) => number < 0.5).length).toBeGreaterThan(400);
});
