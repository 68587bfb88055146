import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { selecting, writeInvalidStackFile } from "../../../test/support/cli/cli.js";
import { tryRun } from "../../runtime/process.js";
import { exitAfterWriteError } from "./output.js";

const project = join(import.meta.dirname, "../../..");
let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-output-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

const noSpace = { name: "Error", code: "ENOSPC", message: "ENOSPC: no space left on device, write" };
const noReader = { name: "Error", code: "EPIPE", message: "write EPIPE" };

test.each([
  { error: noSpace, status: 0, ends: 2 },
  { error: noSpace, status: 1, ends: 1 },
  { error: noSpace, status: 3, ends: 3 },
])(
  "a write error is reported, and status $status results in exit status $ends",
  ({ error, status, ends }) => {
    expect(exitAfterWriteError(status, error)).toEqual({
      status: ends,
      message: "consortium: the output could not be written: ENOSPC: no space left on device, write\n",
    });
  },
);

test.each([0, 1, 2])("a closed pipe preserves exit status %d", (status) => {
  expect(exitAfterWriteError(status, noReader)).toEqual({ status });
});

/** Runs `npx consortium` as `"$@"` in a shell line. Returns the status that the line prints, and stderr. */
async function call(line: string, args: readonly string[], env = {}) {
  const { stdout, stderr } = await tryRun(
    ["/bin/sh", "-c", line, "sh", join(project, "consortium"), ...args],
    { cwd: directory, env },
  );
  return { status: stdout.trim(), reported: stderr };
}

const full = '"$@" >/dev/full; echo $?';
const closed = '{ { "$@"; echo $? >&3; } | true; } 3>&1';
const bothClosed = '{ { "$@" 2>&1; echo $? >&3; } | true; } 3>&1';
/** Limits the file to 512 bytes, so that the first write is truncated. */
const cutShort = 'ulimit -f 1; "$@" >cut; echo $?';

const bad = writeInvalidStackFile(mkdtempSync(join(tmpdir(), "invalid-")));
afterAll(() => rmSync(dirname(bad), { recursive: true }));
const valid = join(project, "Pulumi.prod.yaml");

test.each([
  { what: "an invalid file", args: ["validate", ...selecting(bad)], onFull: "1", onClosed: "1" },
  {
    what: "an invalid file as JSON",
    args: ["validate", ...selecting(bad), "--json"],
    onFull: "1",
    onClosed: "1",
  },
  { what: "a valid file", args: ["validate", ...selecting(valid)], onFull: "2", onClosed: "0" },
  {
    what: "a valid file as JSON",
    args: ["validate", ...selecting(valid), "--json"],
    onFull: "2",
    onClosed: "0",
  },
])(
  "the command for $what exits with $onFull on a full disk and with $onClosed on a closed pipe",
  async ({ args, onFull, onClosed }) => {
    const [onDisk, unread] = await Promise.all([call(full, args), call(closed, args)]);
    expect(onDisk).toEqual({
      status: onFull,
      reported: "consortium: the output could not be written: ENOSPC: no space left on device, write\n",
    });
    expect(unread).toEqual({ status: onClosed, reported: "" });
  },
  120_000,
);

test("a closed stderr does not change the exit status", async () => {
  const ended = await Promise.all([
    call(bothClosed, ["plan", ...selecting(bad)]),
    call(bothClosed, ["plan", "--stack", "none"]),
    call(bothClosed, ["validate", ...selecting(valid)]),
  ]);
  expect(ended.map(({ status }) => status)).toEqual(["1", "2", "0"]);
}, 120_000);

test("a report truncated by a full disk is an error", async () => {
  // The size limit would also truncate the shared compilation cache.
  const env = { TSX_DISABLE_CACHE: "1" };
  expect(await call(cutShort, ["firewall", ...selecting(valid), "--json"], env)).toEqual({
    status: "2",
    reported: "consortium: the output could not be written: EFBIG: file too large, write\n",
  });
  expect(statSync(join(directory, "cut")).size).toBe(512);
}, 120_000);
