/** The migration of the released states, and the versions of the journal and the lock file. */

import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, test } from "vitest";
import { imageLockText, readImageLock } from "../../src/config/image-lock.js";
import { readStackFile } from "../../src/config/stack-file.js";
import { requireFormat } from "../../src/state/format.js";
import { journalType, withJournal } from "../../src/state/journal.js";
import { resourcesOf } from "../../src/state/resources.js";
import { settingsType } from "../../src/state/settings.js";
import { statusIn } from "../../src/state/status.js";
import { upgrade } from "../../src/state/upgrade.js";
import { fixtures } from "./stack.js";

const stateOf = (name: string) =>
  JSON.parse(brotliDecompressSync(readFileSync(join(fixtures, `${name}.json.br`))).toString());
const released = readdirSync(fixtures, { recursive: true, encoding: "utf8" }).flatMap(
  (file) => /^(.*)\.json\.br$/.exec(file)?.[1]?.match(/^[\d.]+\/\w+$/) ?? [],
);

test.each(released)("the upgrade of %s changes only the settings, and only once", (name) => {
  const state = stateOf(name);
  requireFormat(state, name);
  const before = resourcesOf(state);
  const after = upgrade(before);
  expect(after.filter((one, at) => one !== before[at]).map(({ type }) => type)).toEqual(
    name.startsWith("0.2.0") ? [settingsType] : [],
  );
  expect(upgrade(after)).toEqual(after);
  const { written, isInCode } = statusIn(state).settings ?? expect.unreachable();
  expect(isInCode).toBe(name.endsWith("/component") ? true : undefined);
  if (isInCode) return;
  // `data: keep` is the default.
  const keysOf = ({ data: _, ...settings }: Record<string, unknown>) => Object.keys(settings).sort();
  expect(keysOf(written)).toEqual(keysOf(readStackFile(join(fixtures, `${name}.yaml`)).raw));
});

test("a damaged record of the settings fails only its readers", () => {
  const resources = [{ urn: "::settings", type: settingsType, outputs: { gzip: "AAAA" } }];
  const status = statusIn({ deployment: { resources } });
  expect(status.journal.entries).toEqual([]);
  expect(() => status.settings).toThrow("the record settings in the state is invalid");
});

const journalIn = (json: unknown) =>
  statusIn({ deployment: { resources: [{ urn: "::journal", type: journalType, outputs: { json } }] } })
    .journal;

test("the journal is written with its version, and read with or without it", () => {
  const journal = { serial: 3, entries: [] };
  const json = resourcesOf(withJournal({}, journal, new Date()))[0]?.outputs?.json;
  expect(json).toBe('{"version":1,"serial":3,"entries":[]}');
  expect([journalIn(json), journalIn('{"serial":3,"entries":[]}')]).toEqual([journal, journal]);
  expect(() => journalIn('{"version":2,"operations":[]}')).toThrow("the journal has version 2");
});

test.each([
  { text: imageLockText(new Map(), {}), errors: [] },
  { text: "images: {}\n", errors: [] },
  { text: "version: 2\npins: []\n", errors: ["a later version of consortium has written the lock file"] },
  { text: "version: one\nimages: {}\n", errors: ["the lock file is invalid"] },
])("the lock file $text has the errors $errors", ({ text, errors }) => {
  const directory = mkdtempSync(join(tmpdir(), "lock-"));
  writeFileSync(join(directory, "Pulumi.dev.images.lock"), text);
  const { findings } = readImageLock(undefined, { stack: "dev", directory });
  expect(findings.map(({ message }) => message)).toEqual(errors);
});

test("the lock file is written with its version", () => {
  expect(imageLockText(new Map(), {})).toContain("\nversion: 1\n");
});
