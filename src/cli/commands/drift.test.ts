import { expect, test } from "vitest";
import { type DriftReport, driftExitStatus, driftText } from "./drift.js";

const clean: DriftReport = {
  stack: "prod",
  network: "3f9a",
  drift: [],
  failedQueries: [],
  skippedChecks: [],
};
const drifted: DriftReport = {
  ...clean,
  drift: [
    {
      server: "k1",
      kind: "container",
      name: "prod-kafka1",
      expected: "running",
      found: "missing",
      remedy: "pulumi up --refresh makes it again on its volume",
    },
  ],
};
const unreachable = { what: "server k2", reason: "nothing answers" };

test.each([
  { title: "nothing differs", report: clean, status: 0 },
  { title: "something differs", report: drifted, status: 1 },
  { title: "a server could not be queried", report: { ...clean, failedQueries: [unreachable] }, status: 2 },
  {
    title: "there is drift and the report is incomplete",
    report: { ...drifted, failedQueries: [unreachable] },
    status: 2,
  },
  {
    title: "a comparison is skipped for lack of state",
    report: { ...clean, skippedChecks: ["keys"] },
    status: 0,
  },
])("the exit status is $status if $title", ({ report, status }) =>
  expect(driftExitStatus(report)).toBe(status),
);

test("a report without drift is one line", () => expect(driftText(clean)).toBe("stack prod: no drift\n"));

test("a server's error message cannot add lines to the report", () => {
  const reason = "no\nstack prod: no drift";
  expect(
    driftText({ ...clean, failedQueries: [{ what: "server k2", reason }], skippedChecks: [reason] }),
  ).toBe(
    [
      "server k2 could not be queried: no\\nstack prod: no drift",
      "not shown: no\\nstack prod: no drift",
      "stack prod: no drift (incomplete)",
      "",
    ].join("\n"),
  );
});

test("differences are shown in a table, followed by failed queries and skipped comparisons", () => {
  expect(
    driftText({ ...drifted, failedQueries: [unreachable], skippedChecks: ["channels: no output"] }).split(
      "\n",
    ),
  ).toEqual([
    "SERVER  KIND       NAME         EXPECTED  FOUND    REMEDY",
    "k1      container  prod-kafka1  running   missing  pulumi up --refresh makes it again on its volume",
    "server k2 could not be queried: nothing answers",
    "not shown: channels: no output",
    "stack prod: 1 difference (incomplete)",
    "",
  ]);
});
