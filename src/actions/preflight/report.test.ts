import { expect, test } from "vitest";
import { countReports, fail, openReports, pass, renderReports, warn, withSubject, worst } from "./report.js";

const passedRow = pass("clock", "right", "within 1 s");
const warningRow = warn("disk free", "10 %", "15 %", "free space");
const failedRow = withSubject(9092, fail("port", "taken by java", "free", "stop it"));

test.each([
  { rows: [], verdict: "pass" },
  { rows: [passedRow, passedRow], verdict: "pass" },
  { rows: [passedRow, warningRow], verdict: "warn" },
  { rows: [warningRow, failedRow, passedRow], verdict: "fail" },
])("a failure outranks a warning, and a warning outranks a pass: $verdict", ({ rows, verdict }) => {
  expect(
    worst([
      { server: "k1", rows: [passedRow] },
      { server: "k2", rows },
    ]),
  ).toBe(verdict);
});

test("the table shows every server's rows, the worst first", () => {
  const table = renderReports([
    { server: "k1", rows: [passedRow, warningRow, failedRow] },
    { server: "zk10", rows: [passedRow] },
  ]);
  expect(table.split("\n")).toEqual([
    "server  result  check      found          wanted      remedy",
    "k1      fail    port 9092  taken by java  free        stop it",
    "k1      warn    disk free  10 %           15 %        free space",
    "k1      pass    clock      right          within 1 s",
    "zk10    pass    clock      right          within 1 s",
  ]);
});

test("filtered reports omit the checks that passed", () => {
  const reports = [
    { server: "k1", rows: [passedRow, warningRow] },
    { server: "k2", rows: [passedRow] },
  ];
  expect(openReports(reports)).toEqual([{ server: "k1", rows: [warningRow] }]);
});

test("rows are counted by verdict", () => {
  expect(countReports([{ server: "k1", rows: [passedRow, warningRow, failedRow] }])).toBe(
    "1 server: 1 passed, 1 warning, 1 failed",
  );
  expect(
    countReports([
      { server: "k1", rows: [passedRow, passedRow] },
      { server: "k2", rows: [passedRow] },
    ]),
  ).toBe("2 servers: 3 passed, 0 warnings, 0 failed");
});
