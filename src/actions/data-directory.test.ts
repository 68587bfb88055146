import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { writtenLaterScript } from "./data-directory.js";

test.each([
  { event: "nothing ran after the copy", change: ":", printed: "" },
  { event: "the node ran on the old volume", change: "touch old/wal", printed: "yes\n" },
  { event: "the node ran on the new volume", change: "touch new/wal", printed: "" },
  { event: "the old volume is gone", change: "rm -r old", printed: "" },
])("the old volume is the source only if it is newer: $event", ({ change, printed }) => {
  const script = `d=$(mktemp -d); cd "$d"; mkdir old new; touch -t 202001010000 old/wal new/wal; ${change}
docker() { [ -d "$5" ] && echo "$5"; }
${writtenLaterScript("old", "new")}; rm -r "$d"`;
  expect(spawnSync("sh", ["-c", script], { encoding: "utf8" })).toMatchObject({
    stdout: printed,
    stderr: "",
  });
});
