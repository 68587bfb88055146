import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { seal } from "../../protocols/exchange.js";
import { exportOutcome, newCopyPath, sealedText } from "./exchange.js";

const directory = mkdtempSync(join(tmpdir(), "exchange-"));
afterAll(() => rmSync(directory, { recursive: true }));
const path = join(directory, "Org1.json");
const bundle = seal("fabric-bundle", { name: "Org1" }, new Date());

test.each(['{ "name": "my notes" }', sealedText(seal("fabric-invitation", {}, new Date()))])(
  "an export does not replace a file of another kind (%#)",
  (text) => {
    writeFileSync(path, text);
    expect(() => exportOutcome("the bundle", path, bundle)).toThrow(`${path} exists`);
    expect(readFileSync(path, "utf8")).toBe(text);
  },
);

test("a received file does not replace one of the user's own", () => {
  mkdirSync(join(directory, "partners"));
  writeFileSync(join(directory, "partners/Org2.json"), "{}");
  const stackRef = { stack: "dev", label: "dev", file: "", folder: directory };
  expect(() => newCopyPath(stackRef, "Org2.json")).toThrow("Org2.json exists");
});

test("an export replaces an earlier one", async () => {
  writeFileSync(path, sealedText(seal("fabric-bundle", { name: "Org1" }, new Date(0))));
  await exportOutcome("the bundle", path, bundle).change?.apply();
  expect(readFileSync(path, "utf8")).toBe(sealedText(bundle));
});
