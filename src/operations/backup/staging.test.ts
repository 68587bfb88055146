import { spawnSync } from "node:child_process";
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { moveStaged, otherData } from "./staging.js";

/** Creates a volume with these files. Each contains its own path. */
function volumeWith(...files: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), "staging-"));
  for (const file of files) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), file);
  }
  return { cwd, run: (script: string) => spawnSync("sh", ["-euc", script], { cwd, encoding: "utf8" }) };
}

const staged = (name: string) => `.consortium-incoming/0/${name}`;

test.each([
  { files: [], found: "" },
  { files: ["lost+found/a", staged("ledger")], found: "" },
  { files: ["lost+found/a", "wal"], found: "wal" },
  { files: [".hidden"], found: ".hidden" },
  { files: [staged("ledger"), "copied ledger"], found: "copied ledger" },
])("the other data in a volume with $files is '$found'", ({ files, found }) => {
  const { status, stdout } = volumeWith(...files).run(otherData);
  expect([status, stdout.trim()]).toEqual([0, found]);
});

test("an interrupted move is finished, and a repeated one changes nothing", () => {
  const { cwd, run } = volumeWith(
    ...["moved", "lost+found/own"],
    ...["a b/file", ".hidden", "..dots", "-n", "lost+found/old"].map(staged),
  );
  chmodSync(join(cwd, staged("")), 0o750);
  for (const _run of [1, 2]) {
    expect(run(moveStaged("data", 0, "restore owner"))).toMatchObject({ status: 0, stderr: "" });
    expect(readdirSync(cwd).sort()).toEqual(["-n", "..dots", ".hidden", "a b", "lost+found", "moved"]);
    expect(statSync(cwd).mode & 0o777).toBe(0o750);
  }
});

test("nothing is moved if an entry exists already", () => {
  const { cwd, run } = volumeWith("ledger", staged("index"), staged("ledger"));
  expect(run(moveStaged("data", 0, "keep owner"))).toMatchObject({
    status: 1,
    stderr: "data already has ledger, which a restore never overwrites. Move it out of the volume\n",
  });
  expect(readdirSync(cwd).sort()).toEqual([".consortium-incoming", "ledger"]);
  expect(readFileSync(join(cwd, "ledger"), "utf8")).toBe("ledger");
});
