import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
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
const copy = "prod-o1-ledger-before-raft";

test("a restore returns the volume to the backup and discards later data", () => {
  expect(run(backupScript(copied))).toEqual({ status: 0, stdout: "", stderr: "" });
  write("prod-o1-ledger", "chains/ch/blockfile_000000", "blocks and more");
  write("prod-o1-ledger", "etcdraft/wal/ch/0.wal", "Raft's log");
  expect(run(restoreScript(copied)).status).toBe(0);
  expect(readFileSync(pathOf("prod-o1-ledger", "chains/ch/blockfile_000000"), "utf8")).toBe("blocks");
  expect(readFileSync(pathOf("prod-o1-ledger", "index/a b"), "utf8")).toBe("index");
  expect(existsSync(pathOf("prod-o1-ledger", "etcdraft"))).toBe(false);
});

test("a partial backup is recreated", () => {
  write(copy, "chains/ch/half", "left by an interruption");
  expect(run(backupScript(copied)).status).toBe(0);
  expect(existsSync(pathOf(copy, "chains/ch/half"))).toBe(false);
  expect(readFileSync(pathOf(copy, "index/a b"), "utf8")).toBe("index");
});

test("the backup fails for a missing volume and copies nothing", () => {
  const { status } = run(backupScript({ ...copied, volumes: ["prod-o2-ledger"] }));
  expect(status).not.toBe(0);
  expect(existsSync(join(root, "volumes/prod-o2-ledger-before-raft"))).toBe(false);
});

test("nothing is restored while a backup is missing", () => {
  run(backupScript(copied));
  write("prod-o1-ledger", "new", "later");
  write("prod-k1-data", "log", "messages");
  const { status } = run(
    restoreScript({ direction: "to raft", volumes: ["prod-o1-ledger", "prod-k1-data"] }),
  );
  expect(status).not.toBe(0);
  expect(existsSync(pathOf("prod-o1-ledger", "new"))).toBe(true);
});

test("the disk space check reports required and free space", () => {
  const { status, stdout } = run(freeSpaceScript(copied));
  expect(status).toBe(0);
  expect(stdout).toMatch(/^\d+ \d+\n$/);
  expect(insufficientSpace("o1", "2048 4096\n")).toBeUndefined();
  expect(insufficientSpace("o1", "4096 2048\n")).toBe("o1: the backups need 4 MiB, but only 2 MiB are free");
});
