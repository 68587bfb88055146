import { expect, test } from "vitest";
import { seededRandom } from "./seeded-random.js";
import { selectScenarios, shardsOf } from "./select.js";

const scenarios = [
  { name: "first", testEnv: "kafka" },
  { name: "one", testEnv: "kafka" },
  { name: "two", testEnv: "kafka" },
  { name: "three", testEnv: "kafka" },
  { name: "big", testEnv: "raft" },
] as const;
const names = (chosen: readonly { readonly name: string }[]) => chosen.map(({ name }) => name);

test("all scenarios run by default", () => {
  expect(names(selectScenarios(scenarios, []))).toEqual(["first", "one", "two", "three", "big"]);
});

test("named scenarios run in declaration order, not in argument order", () => {
  expect(names(selectScenarios(scenarios, ["big", "first"]))).toEqual(["first", "big"]);
});

test("each scenario is in one shard, with at most four others of its test environment", () => {
  const more = ["four", "five"].map((name) => ({ name, testEnv: "kafka" }) as const);
  expect(shardsOf([...scenarios, ...more])).toEqual([
    ["first", "one", "two", "three", "four"],
    ["five"],
    ["big"],
  ]);
});

test("an unknown name is rejected with a list of the valid names", () => {
  expect(() => selectScenarios(scenarios, ["one", "four"])).toThrow(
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
