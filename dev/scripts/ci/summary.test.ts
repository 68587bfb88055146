import { expect, test } from "vitest";
import { type FileResult, summarize } from "./summary.js";

const file = (path: string, ...statuses: string[]): FileResult => ({
  path,
  project: "e2e",
  seconds: 90,
  message: "",
  status: statuses.includes("failed") ? "failed" : "passed",
  assertionResults: statuses.map((status) => ({ fullName: "a test", status, failureMessages: [] })),
});
const lifecycle = (...statuses: string[]) => file("test/e2e/lifecycle.test.ts", ...statuses);

test.each<[string, string, FileResult[], string[]]>([
  ["a skipped test in another file", "1 passed, 0 failed", [lifecycle("passed"), file("a", "skipped")], []],
  ["stages that did not run", "1 passed, 3 failed", [lifecycle("passed", "skipped", "todo", "pending")], []],
  ["no lifecycle test", "1 passed, 1 failed", [file("a", "passed")], []],
  ["an empty lifecycle test", "0 passed, 1 failed", [lifecycle()], []],
  ["a failed test", "1 passed, 1 failed", [lifecycle("passed"), file("a", "failed")], ["npm test"]],
  ["a failed hook", "1 passed, 1 failed", [{ ...lifecycle("passed"), status: "failed" }], []],
  ["a failed step without a failed test", "1 passed, 1 failed", [lifecycle("passed")], ["npm test"]],
])("a run with %s ends with: %s", (_, last, files, steps) => {
  expect(summarize(files, steps).lines.at(-1)).toBe(last);
});

test("the summary has the time of each end-to-end file, and of only the ten slowest unit files", () => {
  const twelve = (project: string) =>
    Array.from({ length: 12 }, (_, seconds) => ({ ...file(`${project}${seconds}`), project, seconds }));
  const { lines } = summarize([...twelve("unit"), ...twelve("e2e")], []);
  expect(lines).toContain("unit tests: 1.1 min in 12 files; the slowest:");
  expect(lines.filter((line) => /^ +[12] s/.test(line))).toEqual([
    "     2 s  unit2",
    "     2 s  e2e2",
    "     1 s  e2e1",
  ]);
});
