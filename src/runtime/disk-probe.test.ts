import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { useLimits } from "../../test/support/runtime/limits.js";
import { probeDisks } from "./disk-probe.js";
import type { ExecOptions, ExecResult } from "./ssh/index.js";

useLimits({ diskSeconds: 1 });

const volume = mkdtempSync(join(tmpdir(), "volume-"));
afterAll(() => rmSync(volume, { recursive: true }));

/** Returns a local shell that runs `first` before the script. */
const shell =
  (first = ":") =>
  (script: string, { signal, onStdout = () => {} }: ExecOptions) =>
    new Promise<ExecResult>((resolve, reject) => {
      const child = execFile("sh", ["-c", `${first}; ${script}`], { signal }, (error, stdout, stderr) =>
        signal?.aborted ? reject(error) : resolve({ stdout, stderr } as ExecResult),
      );
      child.stdout?.on("data", onStdout);
    });

test.each([
  { disk: "works", first: ":", failure: undefined },
  { disk: "works after a slow login", first: "sleep 1.5", failure: undefined },
  { disk: "is frozen", first: "touch() { exec sleep 30; }", failure: "a write did not finish within 1 s" },
  {
    disk: "hangs in the flush",
    first: "sync() { exec sleep 30; }",
    failure: "a write did not finish within 1 s",
  },
  {
    disk: "is broken",
    first: "sync() { echo sync: Input/output error >&2; }",
    failure: "Input/output error",
  },
  { disk: "denies the user", first: "touch() { echo touch: Permission denied >&2; }", failure: undefined },
])("if the disk $disk, the probe reports $failure", async ({ first, failure }) => {
  expect(await probeDisks(shell(first), [volume])).toBe(failure);
});

test("the probe writes to a volume, and leaves it empty", async () => {
  const before = statSync(volume, { bigint: true });
  await probeDisks(shell("sleep 0.1"), [volume, join(volume, "missing")]);
  const after = statSync(volume, { bigint: true });
  expect(after.ctimeNs).toBeGreaterThan(before.ctimeNs);
  expect([after.mtimeNs, readdirSync(volume)]).toEqual([before.mtimeNs, []]);
});
