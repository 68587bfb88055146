import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { withAccepted } from "../../../test/support/accepted.js";
import { teardownRefusal } from "./may-tear-down.js";

let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-teardown-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function stackFile(lines: string): string {
  const file = join(directory, "Pulumi.x.yaml");
  writeFileSync(file, lines);
  return file;
}

test("a stack with data: delete may be torn down", () => {
  expect(
    teardownRefusal("x", stackFile("config:\n  consortium:tier: trial\n  consortium:data: delete\n")),
  ).toBeUndefined();
});

test.each([
  { lines: "config:\n  consortium:data: keep\n", message: 'consortium:data is "keep"' },
  { lines: "config:\n  consortium:tier: trial\n", message: "consortium:data is not set, which means keep" },
  { lines: "config:\n  consortium:data: Delete\n", message: 'consortium:data is "Delete"' },
  { lines: "config:\n  other:data: delete\n", message: "no `config:` section with keys in the" },
  { lines: "config:\n  consortium:data: delete\n  consortium:data: keep\n", message: "duplicate key" },
])("teardown is refused with the message $message", ({ lines, message }) => {
  expect(teardownRefusal("x", stackFile(lines))).toContain(message);
});

test("teardown is refused for a stack without a stack file", () => {
  expect(teardownRefusal("x", join(directory, "Pulumi.none.yaml"))).toContain("no such file");
});

test.each([
  { config: "consortium:data: delete", stack: "x", refusal: "none" },
  { config: "consortium:data: delete", stack: "y", refusal: "PULL_REQUEST_ACCEPT" },
  {
    config: "{consortium:data: delete, consortium:tier: economy}",
    stack: "y",
    refusal: "outside the trial tier",
  },
  { config: "consortium:data: keep", stack: "x", refusal: "only stacks with data: delete" },
])("with $config, and data-loss accepted for stack $stack: $refusal", async ({ config, stack, refusal }) => {
  const file = stackFile(`config:\n  ${config}\n`);
  expect(
    await withAccepted(stack, ["data-loss"], async () => teardownRefusal("x", file) ?? "none"),
  ).toContain(refusal);
});
