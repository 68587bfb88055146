import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { untilStable } from "./restic.js";

test.each([
  { event: "an append", during: "echo >>a.couch", runs: "run\n" },
  { event: "a compaction", during: "[ ! -e a.compact ] || mv a.compact a.couch", runs: "run\nrun\n" },
])("a sidecar's files are saved until none is replaced: $event", ({ during, runs }) => {
  const script = `d=$(mktemp -d); cd $d; touch a.couch a.compact; ${untilStable(`{ echo run; ${during}; }`, ["couch$"])}; rm -r $d`;
  expect(spawnSync("sh", ["-c", script], { encoding: "utf8" }).stdout).toBe(runs);
});
