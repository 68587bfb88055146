import { expect, test } from "vitest";
import { fail, pass, warn, withSubject } from "../../actions/preflight/report.js";
import { isNoStack, preflightDocument, preflightExitStatus, preflightText } from "./check.js";

const valid = pass("clock", "right", "within 1 s of this machine");
const odd = warn("disk free", "20 GiB (10 %)", "15 % beside our data", "free space");
const bad = withSubject(
  9092,
  fail("port", "taken by java", "free on 10.0.1.21 for kafka1 client", "stop it"),
);

test.each([
  { rows: [valid], status: 0 },
  { rows: [valid, odd], status: 0 },
  { rows: [valid, odd, bad], status: 1 },
])("the exit status is 1 only if a check failed (expected: $status)", ({ rows, status }) => {
  expect(
    preflightExitStatus([
      { server: "k1", rows: [valid] },
      { server: "k2", rows },
    ]),
  ).toBe(status);
});

test("the text report lists every check per server, worst first, with totals", () => {
  const text = preflightText("prod", [
    { server: "k1", rows: [valid, bad] },
    { server: "k2", rows: [valid, odd] },
  ]);
  expect(text).toBe(`SERVER  RESULT  CHECK      FOUND          WANTED                               REMEDY
k1      fail    port 9092  taken by java  free on 10.0.1.21 for kafka1 client  stop it
k1      pass    clock      right          within 1 s of this machine
k2      warn    disk free  20 GiB (10 %)  15 % beside our data                 free space
k2      pass    clock      right          within 1 s of this machine

stack prod, 2 servers: 2 passed, 1 warning, 1 failed
`);
});

test("the JSON report has the overall result, each server's result and every row with its subject", () => {
  const json: unknown = preflightDocument("prod", undefined, [
    { server: "k1", rows: [bad] },
    { server: "k2", rows: [valid] },
  ]);
  expect(json).toEqual({
    stack: "prod",
    network: null,
    result: "fail",
    servers: [
      {
        server: "k1",
        result: "fail",
        rows: [
          {
            check: "port",
            subject: "9092",
            verdict: "fail",
            found: "taken by java",
            desired: "free on 10.0.1.21 for kafka1 client",
            remedy: "stop it",
          },
        ],
      },
      {
        server: "k2",
        result: "pass",
        rows: [
          {
            check: "clock",
            verdict: "pass",
            found: "right",
            desired: "within 1 s of this machine",
            remedy: "",
          },
        ],
      },
    ],
  });
});

test.each([
  { stderr: "error: no stack named 'prod' found", answer: true },
  {
    stderr: "error: PULUMI_ACCESS_TOKEN must be set for login during non-interactive CLI sessions",
    answer: false,
  },
  { stderr: "error: could not list bucket: permission denied", answer: false },
])("isNoStack returns $answer for the output $stderr", ({ stderr, answer }) => {
  expect(isNoStack(stderr)).toBe(answer);
});
