import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { expectPins } from "./pins.js";

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "consortium-pins-"));
  file = join(folder, "net.yaml");
  vi.stubEnv("CONSORTIUM_WRITE_PINS", undefined);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

test("a changed pin fails the test, prints the command that updates the pins, and leaves the pin file unchanged", () => {
  writeFileSync(file, "kafka1: 0123\n");
  expect(() => expectPins(file, "kafka1: 4567\n")).toThrow("CONSORTIUM_WRITE_PINS=1 npx vitest run");
  expect(readFileSync(file, "utf8")).toBe("kafka1: 0123\n");
});

test("a missing pin file fails the test and prints the command that writes the pins", () => {
  expect(() => expectPins(file, "kafka1: 4567\n")).toThrow("CONSORTIUM_WRITE_PINS=1 npx vitest run");
});

test("pins are written on request and match afterwards", () => {
  vi.stubEnv("CONSORTIUM_WRITE_PINS", "1");
  expectPins(file, "kafka1: 4567\n");
  vi.stubEnv("CONSORTIUM_WRITE_PINS", undefined);
  expectPins(file, "kafka1: 4567\n");
  expect(readFileSync(file, "utf8")).toBe("kafka1: 4567\n");
});

test("only the resource lists and trees are vitest snapshots, so -u cannot update the pins", () => {
  const text = readFileSync(join(import.meta.dirname, "golden.test.ts"), "utf8");
  expect(text.match(/expect\(.*\)\.toMatch\w+/g)).toEqual([
    "expect(resources).toMatchFileSnapshot",
    "expect(readme).toMatchFileSnapshot",
  ]);
});
