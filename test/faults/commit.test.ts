import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../src/runtime/process.js";
import { currentCommit } from "./commit.js";

test("a commit is marked as dirty by any change except a recorded result", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "commit-"));
  mkdirSync(join(cwd, "test/faults"), { recursive: true });
  writeFileSync(join(cwd, "test/faults/results.json"), "[]");
  const commit = "git -c user.name=a -c user.email=a@example.com commit --no-gpg-sign -m first";
  await run(["sh", "-ec", `git init; git add .; ${commit}`], { cwd });
  writeFileSync(join(cwd, "test/faults/results.json"), "[{}]");
  mkdirSync(join(cwd, "partners"));
  writeFileSync(join(cwd, "partners/faults-shop.json"), "");
  expect(await currentCommit(cwd)).toMatch(/^[0-9a-f]{12}$/);
  writeFileSync(join(cwd, "test/faults/new.ts"), "");
  expect(await currentCommit(cwd)).toMatch(/^[0-9a-f]{12}-dirty$/);
});
