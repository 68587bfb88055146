import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { parseRecord, readRecordScript, writeRecordScript } from "./server-record.js";

let root = "";
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "journal "));
  mkdirSync(join(root, "var/lib/consortium/prod"), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

const run = (script: string) => execFileSync("sh", ["-s"], { input: script, encoding: "utf8" });

const record = {
  network: "3f9a",
  since: "2026-01-02T03:04:05.000Z",
  by: "o'neil@desk",
  heights: { "peer0.org1.example.com": { mychannel: 8 } },
};

test("a record with special characters is read back unchanged, and only its owner may read it", () => {
  writeFileSync(join(root, "var/lib/consortium/prod/owner"), "3f9a\n");
  run(writeRecordScript("journal", "prod", record, root));
  expect(parseRecord(run(readRecordScript("journal", "prod", root)))).toEqual({
    network: "3f9a",
    record,
  });
  const folder = join(root, "var/lib/consortium/prod");
  expect(readdirSync(folder).sort()).toEqual(["journal.json", "owner"]);
  expect(statSync(join(folder, "journal.json")).mode & 0o777).toBe(0o600);
});

test("a provisioned server has no record at first", () => {
  writeFileSync(join(root, "var/lib/consortium/prod/owner"), "3f9a\n");
  expect(parseRecord(run(readRecordScript("journal", "prod", root)))).toEqual({
    network: "3f9a",
  });
  expect(parseRecord("")).toEqual({});
});

test("removing a record is idempotent", () => {
  run(writeRecordScript("journal", "prod", record, root));
  run(writeRecordScript("journal", "prod", undefined, root));
  run(writeRecordScript("journal", "prod", undefined, root));
  expect(parseRecord(run(readRecordScript("journal", "prod", root)))).toEqual({});
});
