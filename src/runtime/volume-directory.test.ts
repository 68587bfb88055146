import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { removeVolume, volumeDirectory } from "./volume-directory.js";

/** Runs a script with a Docker stub whose only volume has its data in `directory`, if that is given. */
function run(script: string, directory: string | undefined, removal = 0) {
  const root = mkdtempSync(join(tmpdir(), "volume-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const data = join(root, directory ?? "unrelated");
  mkdirSync(join(data, "ledger"), { recursive: true });
  const inspection = directory === undefined ? "exit 1" : `echo '${data}'`;
  const docker = `#!/bin/sh\nprintf '%s\\n' "$@" >&2\ncase $2 in inspect) ${inspection} ;; rm) exit ${removal} ;; esac\n`;
  writeFileSync(join(root, "docker"), docker, { mode: 0o755 });
  const env = { PATH: `${root}:/usr/bin:/bin` };
  const { status, stderr } = spawnSync("/bin/sh", ["-c", script], { encoding: "utf8", env });
  return { status, kept: existsSync(join(data, "ledger")), args: stderr.trim().split("\n") };
}

test("the template and the volume's name reach Docker as one argument each", () => {
  expect(run(volumeDirectory("a b;$(c)"), "data").args).toEqual([
    ...["volume", "inspect", "--format"],
    ...['{{or (index .Options "device") .Mountpoint}}', "a b;$(c)"],
  ]);
});

test.each([
  { what: "its own directory", directory: "disk 2/prod-data", kept: false },
  {
    what: "a directory in Docker's data-root, which Docker deletes",
    directory: "volumes/prod-data/_data",
    kept: true,
  },
  { what: "the root of a disk", directory: "disk2", kept: true },
  { what: "a directory whose name only ends alike", directory: "disk2/other-prod-data", kept: true },
  { what: "no directory, because it does not exist", directory: undefined, kept: true },
])("removing a volume with $what keeps the files: $kept", ({ directory, kept }) => {
  expect(run(`set -eu; v=prod-data; ${removeVolume("")}`, directory)).toEqual({
    status: 0,
    kept,
    args: ["volume", "rm", "-f", "prod-data"],
  });
});

test.each(["set -e", ":"])("the files of a volume that is in use are kept, also after `%s`", (options) => {
  const script = `${options}; v=prod-data; ${removeVolume("")}`;
  expect(run(script, "disk2/prod-data", 1)).toMatchObject({ status: 1, kept: true });
});
