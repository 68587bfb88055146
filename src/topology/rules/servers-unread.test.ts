import { expect, test } from "vitest";
import { stackWith } from "../../../test/support/topology/rules/stack.js";
import { loadStack } from "../../config/load.js";
import { checkStack } from "./check.js";

const rulesOf = (changes: Readonly<Record<string, unknown>>) => {
  const loaded = loadStack(stackWith(changes), { stack: "test", directory: "/nonexistent" });
  return [...new Set(checkStack(loaded).findings.map(({ rule }) => rule))];
};

test("a missing inventory is reported once, without unknown-server findings", () => {
  expect(rulesOf({ servers: undefined, inventory: "hosts.yaml" })).toEqual(["file"]);
  expect(rulesOf({ servers: undefined })).toEqual(["servers-missing"]);
});

test("an empty server map produces unknown-server findings", () => {
  expect(rulesOf({ servers: {} })).toContain("unknown-server");
});
