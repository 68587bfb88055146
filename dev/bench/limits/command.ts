/** Measures one command of the CLI. A stub of Pulumi prints the state, so Pulumi's own time is not counted. */

import { chmod, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { tryRun } from "../../../src/runtime/process.js";
import type { StateExport } from "../../../src/state/export.js";

export interface CommandUsage {
  readonly cpuSeconds: number;
  /** The part of it before the first YAML file is opened. A separate run would not do, because a CPU's speed drifts. */
  readonly startUpSeconds: number;
  readonly peakMiB: number;
  readonly code: number | null;
  readonly output: string;
}

/** What a command may use. The memory is that of V8's heap, because V8 reserves more address space than `ulimit` could allow. */
export interface Caps {
  readonly cpuSeconds: number;
  readonly heapMiB: number;
}

/** The `maxRSS` of `resourceUsage` would include the memory of the process that has started the command. */
const reportUsage = `import fs, { readFileSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
const cpuSeconds = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
const { openSync } = fs;
let startUpSeconds;
fs.openSync = (path, ...rest) => {
  if (String(path).endsWith(".yaml")) startUpSeconds ??= cpuSeconds();
  return openSync(path, ...rest);
};
syncBuiltinESMExports();
process.on("exit", () => {
  const [, peakKiB] = /VmHWM:\\s*(\\d+)/.exec(readFileSync("/proc/self/status", "utf8"));
  const usage = { cpuSeconds: cpuSeconds(), startUpSeconds, peakMiB: peakKiB / 1024 };
  writeFileSync(new URL("usage.json", import.meta.url), JSON.stringify(usage));
});`;

/** Creates an empty project directory with the stub. */
export async function createFolder(name: string): Promise<string> {
  const folder = cachePath("bench", "limits", name.replace(/\W+/g, "-"));
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, "usage.mjs"), reportUsage);
  await writeFile(join(folder, "pulumi"), "#!/bin/sh\nexec cat state.json\n");
  await chmod(join(folder, "pulumi"), 0o755);
  await writeState(folder, {});
  return folder;
}

export function writeState(folder: string, state: StateExport): Promise<void> {
  return writeFile(join(folder, "state.json"), JSON.stringify(state));
}

/** Runs the CLI for the stack `bench`. If a cap ends it, its exit status says so, and its figures are missing. */
export async function measureCommand(
  folder: string,
  args: readonly string[],
  { cpuSeconds, heapMiB }: Caps,
): Promise<CommandUsage> {
  const usageFile = join(folder, "usage.json");
  await writeFile(usageFile, "{}");
  const script = `ulimit -c 0 -t ${cpuSeconds} && exec node --max-old-space-size=${heapMiB} --import ./usage.mjs "$@" --stack bench`;
  const { code, stdout, stderr } = await tryRun(
    ["bash", "-c", script, "bash", checkoutPath("bin", "consortium.mjs"), ...args],
    {
      cwd: folder,
      env: { PATH: `${folder}:${process.env.PATH}`, KUBECONFIG: join(folder, "kubeconfig") },
      timeoutSeconds: 20 * cpuSeconds,
    },
  );
  return { ...JSON.parse(await readFile(usageFile, "utf8")), code, output: stdout + stderr };
}
