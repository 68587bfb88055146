import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { freeSpaceScript, insufficientSpace } from "./backups.js";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "copies-"));
  // A Docker stub that stores each volume as a directory.
  writeFileSync(
    join(root, "docker"),
    `#!/bin/sh
for name; do :; done
case $2 in
  create) mkdir -p "${root}/volumes/$name" ;;
  inspect) [ -d "${root}/volumes/$name" ] && echo "${root}/volumes/$name" ;;
esac
`,
  );
  chmodSync(join(root, "docker"), 0o755);
  write("prod-o1-ledger", "chains/ch/blockfile_000000", "blocks");
  write("prod-o1-ledger", "index/a b", "index");
});
afterEach(() => rmSync(root, { recursive: true }));

const pathOf = (volume: string, file: string) => join(root, "volumes", volume, file);

function write(volume: string, file: string, text: string): void {
  mkdirSync(join(pathOf(volume, file), ".."), { recursive: true });
  writeFileSync(pathOf(volume, file), text);
}

function run(script: string) {
  const { status, stdout, stderr } = spawnSync("/bin/sh", ["-s"], {
    input: script,
    encoding: "utf8",
    env: { PATH: `${root}:${process.env.PATH}` },
  });
  return { status, stdout, stderr };
}

const copied = { direction: "to raft" as const, stack: "prod", network: "3f9a", volumes: ["prod-o1-ledger"] };

test("the disk space check reports required and free space", () => {
  const { status, stdout } = run(freeSpaceScript(copied));
  expect(status).toBe(0);
  expect(stdout).toMatch(/^\d+ \d+\n$/);
  expect(insufficientSpace("o1", "2048 4096\n")).toBeUndefined();
  expect(insufficientSpace("o1", "4096 2048\n")).toBe("o1: the backups need 4 MiB, but only 2 MiB are free");
});
