import { expect, test } from "vitest";
import type { Finding } from "../../config/findings.js";
import { acceptRule, acceptUnused, applyAcceptList } from "./accept.js";
import { runRules } from "./rule.js";

const known = [
  { id: "kafka-plaintext", severity: "warning" },
  { id: "single-zone", severity: "warning" },
  { id: "id-twice", severity: "error" },
] as const;

const finding = (rule: string, severity: Finding["severity"]): Finding => ({
  path: "fabric",
  rule,
  severity,
  message: "m",
  remedy: "r",
});

test.each([
  { accepted: [], message: [] },
  { accepted: ["kafka-plaintext"], message: [] },
  {
    accepted: ["id-twice"],
    message: ["accept[0]: an error cannot be accepted: remove it and fix the error"],
  },
  {
    accepted: ["kafka-plaintxt"],
    message: ['accept[0]: not a warning ID: did you mean "kafka-plaintext"?'],
  },
  { accepted: ["single-zone", "zzz"], message: ["accept[1]: not a warning ID: remove the entry"] },
])("accepting $accepted reports $message", ({ accepted, message: says }) => {
  const found = runRules([acceptRule(known)], accepted, ["accept"]);
  expect(found.map(({ path, message, remedy }) => `${path}: ${message}: ${remedy}`)).toEqual(says);
});

test.each([
  { accepted: [], paths: [] },
  { accepted: ["kafka-plaintext"], paths: [] },
  { accepted: ["kafka-plaintext", "single-zone"], paths: ["[1]"] },
  { accepted: ["kafka-plaintext", "kafka-plaintext"], paths: ["[1]"] },
])(
  "if only kafka-plaintext occurs, accepting $accepted reports unused entries at $paths",
  ({ accepted, paths }) => {
    const findings = [{ rule: "kafka-plaintext" }];
    expect(runRules([acceptUnused], { accepted, findings }).map(({ path }) => path)).toEqual(paths);
  },
);

test("an accepted warning is suppressed, but an error with the same ID is not", () => {
  const found = [finding("kafka-plaintext", "warning"), finding("kafka-plaintext", "error")];
  expect(applyAcceptList(found, ["kafka-plaintext"])).toEqual([finding("kafka-plaintext", "error")]);
});

test("an unused entry is a warning, reported only when there are no errors", () => {
  const rulesOf = (found: readonly Finding[]) =>
    applyAcceptList(found, ["single-zone"]).map(({ rule }) => rule);
  expect(rulesOf([])).toEqual(["accept-unused"]);
  expect(rulesOf([finding("single-zone", "warning")])).toEqual([]);
  expect(rulesOf([finding("id-twice", "error")])).toEqual(["id-twice"]);
});
