import { expect, test } from "vitest";
import { describeCell, matrixScenarios } from "./matrix.js";
import { merge, renderReport } from "./report.js";
import { Findings, type RecordedResult } from "./result.js";
import { scenarios as allScenarios } from "./scenarios.js";

const scenarios = [
  { name: "cut", title: "a host is cut off", holds: "nothing is lost", testEnv: "kafka" },
  { name: "key", title: "wrong key", holds: "refused", testEnv: "kafka" },
  { name: "sshd", title: "stock sshd", holds: "no drop", testEnv: "raft" },
] as const;

const result = (name: string, more: Partial<RecordedResult> = {}): RecordedResult => ({
  name,
  at: "2026-01-02T03:04:05.000Z",
  program: "Fabric",
  commit: "abc-dirty",
  seed: 7,
  seconds: 90,
  problems: [],
  notes: [],
  details: [],
  ...more,
});

const load = {
  committed: 120,
  lost: 0,
  unknownPresent: 2,
  unknownAbsent: 1,
  refused: 4,
  invalid: 0,
  gapSeconds: 21.25,
  seconds: 130,
};

test("the report shows each result, and lists the scenarios without one", () => {
  const report = renderReport(scenarios, [
    result("cut", { load, rerun: "nothing" }),
    result("key", { problems: ["it was | not\nrefused"] }),
  ]);
  expect(report).toContain("1 of 2 survived, 0 of them on stubs; 1 more");
  expect(report).toContain("| `cut` | a host is cut off | Fabric | yes | 120 | 0 | 7 | 21.3 | nothing |");
  expect(report).toContain(
    "| wrong key | Fabric | **no**: it was \\| not / refused | - | - | - | - | no re-run |",
  );
  expect(report).toContain("## Scenarios without a result\n\n- `sshd`: stock sshd\n");
});

test("a later result replaces the earlier result of the same scenario, and other results are retained", () => {
  const earlier = [result("sshd"), result("cut", { seconds: 1 })];
  const merged = merge(scenarios, earlier, [result("cut", { seconds: 2 })]);
  expect(merged.map(({ name, seconds }) => [name, seconds])).toEqual([
    ["cut", 2],
    ["sshd", 90],
  ]);
});

test("a run on a stub never replaces one on the real program", () => {
  const merged = merge(scenarios, [result("cut")], [result("cut", { program: "stub of Fabric" })]);
  expect(merged.map(({ program }) => program)).toEqual(["Fabric", "stub of Fabric"]);
});

const newer = { at: "2026-02-02T00:00:00.000Z" };

test.each([
  { results: [], byHand: undefined, text: "untested" },
  { results: [result("cut", { program: "stub of Fabric" })], byHand: undefined, text: "stub" },
  {
    results: [result("cut", { program: "stub of Fabric", ...newer })],
    byHand: "manual",
    text: "manual",
  },
  { results: [result("cut"), result("key", newer)], byHand: "manual", text: "scenario" },
  { results: [result("cut", { problems: ["lost"] })], byHand: "manual", text: "**failed**" },
])("the matrix shows the best run on a real program: $text", ({ results, byHand, text }) => {
  expect(describeCell([...(byHand ? [byHand] : []), "cut"], results)).toBe(text);
});

test("the matrix names only scenarios that exist", () => {
  expect(matrixScenarios.filter((one) => allScenarios.every(({ name }) => name !== one))).toEqual([]);
});

test("lost transactions are recorded as a problem", () => {
  const findings = new Findings(() => {});
  findings.load({ ...load, lost: 3 });
  expect(findings.result("cut", 7).problems).toEqual(["3 committed transactions are lost"]);
});
