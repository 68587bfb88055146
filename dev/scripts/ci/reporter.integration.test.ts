import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";

test("a file's time includes its import, beforeAll and afterAll", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "reporter-"));
  writeFileSync(
    join(cwd, "a.test.mjs"),
    `const pause = () => new Promise((resolve) => setTimeout(resolve, 510));
    await pause(); beforeAll(pause); afterAll(pause); test("passes", () => {});`,
  );
  const options = [`--reporter=${join(import.meta.dirname, "reporter.ts")}`, "--outputFile.json=report.json"];
  await run([checkoutPath("node_modules/.bin/vitest"), "run", "--globals", ...options], { cwd });
  const [{ path, seconds }] = JSON.parse(readFileSync(join(cwd, "report.json"), "utf8")).testResults;
  expect(path).toBe("a.test.mjs");
  expect(seconds).toBeGreaterThan(1.5);
});
