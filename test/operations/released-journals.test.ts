/** Today's code finishes the operations that a release has left unfinished. `npm run fixture` records their journals. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import * as callers from "../../src/runtime/caller.js";
import { type Journal, journalType, readStoredJournal, unfinishedIn } from "../../src/state/journal.js";
import { fixtures } from "../upgrade/stack.js";
import { type Example, examples } from "./support/examples.js";
import { completed, killedAfter, worldOf } from "./support/runs.js";

/** By command line, and by the phase after which the command was killed. */
type Journals = Record<string, Record<string, Journal>>;

const fileOf = (version: string) => join(fixtures, version, "journals.json");

/** Stops the clock, because a journal names its backup by the time. */
const reproducible = examples.map(
  (example): Example => ({
    ...example,
    given(stack) {
      vi.setTimerTickMode("manual").setSystemTime("2025-01-01");
      vi.spyOn(callers, "caller").mockReturnValue({ user: "ann", host: "laptop" });
      return example.given?.(stack);
    },
  }),
);

async function recordJournals(): Promise<Journals> {
  const journals: Journals = {};
  for (const example of reproducible)
    for (const phase of (await completed(example)).phases) {
      const journal = readStoredJournal((await killedAfter(phase, example)).stack.resources);
      if (unfinishedIn(journal).length > 0)
        journals[example.line] = { ...journals[example.line], [phase]: journal };
    }
  return journals;
}

test("this version has journals (npm run fixture)", { timeout: 600_000 }, async () => {
  const file = fileOf(manifest.version);
  if (process.env.RECORD_JOURNALS && !existsSync(file))
    writeFileSync(file, `${JSON.stringify(await recordJournals(), null, 2)}\n`);
  expect(existsSync(file)).toBe(true);
});

const released = readdirSync(fixtures)
  .filter((version) => existsSync(fileOf(version)))
  .flatMap((version) =>
    Object.entries(JSON.parse(readFileSync(fileOf(version), "utf8")) as Journals).map(([line, byPhase]) => ({
      version,
      line,
      byPhase,
    })),
  );

test.each(released)(
  "$line of $version can be finished after each phase",
  { tags: "full" },
  async ({ line, byPhase }) => {
    const example =
      reproducible.find((one) => one.line === line) ?? expect.unreachable(`no example runs ${line}`);
    const { world } = await completed(example);
    for (const [phase, journal] of Object.entries(byPhase)) {
      const { stack } = await killedAfter(phase, example);
      const outputs = { json: JSON.stringify(journal) };
      stack.resources = stack.resources.map((one) => (one.type === journalType ? { ...one, outputs } : one));
      for (const key of stack.records.keys()) if (key.endsWith(" journal")) stack.records.set(key, journal);
      const { next } = unfinishedIn(journal)[0] ?? expect.unreachable();
      const { output } = await stack.run(next.replace("npx consortium ", ""));
      expect(worldOf(stack), `after ${phase}: ${output}`).toEqual(world);
    }
  },
);
