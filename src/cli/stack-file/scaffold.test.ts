import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { projectFiles } from "./scaffold.js";

test("a new project forbids npx to download packages, unless it has its own .npmrc", () => {
  const folder = mkdtempSync(join(tmpdir(), "consortium-scaffold-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "package.json"), "{}");
  const npmrc = () => projectFiles(folder)[relative(".", join(folder, ".npmrc"))];
  expect(npmrc()).toMatch(/^yes=false$/m);
  writeFileSync(join(folder, ".npmrc"), "fund=false\n");
  expect(npmrc()).toBeUndefined();
});
