import type { ChildProcessByStdio } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { currentLab } from "../lab/lab.js";
import { ProcessTreeMonitor, type Usage } from "../tools/processes.js";
import type { Measured } from "./schedule.js";
import { type SshUse, sshUse } from "./ssh-use.js";

/** One run of one operation by one contender. */
export interface Measurement extends Measured, Usage {
  /** Wall clock. */
  readonly seconds: number;
  /** SSH logins during the operation: the total over all servers, and the highest count on a single server. */
  readonly logins: number;
  readonly mostLogins: number;
  /** SSH bytes in both directions: the total over all servers, and the highest count on a single server. */
  readonly bytes: number;
  readonly mostBytes: number;
}

const lab = currentLab();

/** Measures the resource usage of the processes that `work` starts, and their SSH traffic on the hosts. */
export async function measure(
  what: Measured,
  hosts: readonly string[],
  work: () => Promise<unknown>,
): Promise<Measurement> {
  const read = () => inParallel(4, hosts, (host) => sshUse(lab, host));
  const before = await read();
  const usage = await timed(work);
  return { ...what, ...usage, ...sshUsageDelta(before, await read()) };
}

/** Measures the wall time of `work`, and the resource usage of the processes that it starts. */
export async function timed(work: () => Promise<unknown>): Promise<Usage & { readonly seconds: number }> {
  const watch = new ProcessTreeMonitor(process.pid);
  const begun = performance.now();
  const seconds = await work()
    .then(() => (performance.now() - begun) / 1000)
    .finally(() => watch.stop());
  return { seconds, ...watch.usage };
}

/** Returns the increase between two readings, which list the hosts in the same order. */
export function sshUsageDelta(
  before: readonly SshUse[],
  after: readonly SshUse[],
): Pick<Measurement, "logins" | "mostLogins" | "bytes" | "mostBytes"> {
  const logins = after.map((one, nth) => one.logins - (before[nth]?.logins ?? 0));
  const bytes = after.map((one, nth) => one.bytes - (before[nth]?.bytes ?? 0));
  return {
    logins: sum(logins),
    mostLogins: Math.max(...logins),
    bytes: sum(bytes),
    mostBytes: Math.max(...bytes),
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Formats a measurement for the terminal. */
export function lineOf(one: Measurement): string {
  return (
    `${String(one.servers).padStart(2)} servers  ${one.contender.padEnd(10)} ${one.operation.padEnd(29)} run ${one.run}  ` +
    `${one.seconds.toFixed(1).padStart(6)} s  ${one.cpuSeconds.toFixed(1)} CPU s  ${one.peakMiB.toFixed(0)} MiB  ` +
    `${one.logins} logins  ${(one.bytes / 1000).toFixed(0)} kB`
  );
}

/** Measures a command that was just started, and records when it printed each line. */
export async function timedCommand(child: ChildProcessByStdio<null, Readable, Readable>) {
  const begun = performance.now();
  const elapsed = () => (performance.now() - begun) / 1000;
  const monitor = new ProcessTreeMonitor(child.pid ?? 0);
  // The monitor counts only the children. The sum of both peaks is an upper bound.
  let ownMiB = 0;
  const sampler = setInterval(async () => {
    const status = await readFile(`/proc/${child.pid}/status`, "utf8").catch(() => "");
    ownMiB = Math.max(ownMiB, Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? 0) / 1024);
  }, 500);
  const lines: [string, number][] = [];
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on("line", (line) => lines.push([line, elapsed()]));
  const [code] = await once(child, "close");
  clearInterval(sampler);
  await monitor.stop();
  if (code !== 0)
    throw new Error(`${child.spawnargs.join(" ")} failed:\n${lines.map(([line]) => line).join("\n")}`);
  return {
    seconds: elapsed(),
    peakMiB: ownMiB + monitor.usage.peakMiB,
    at: (pattern: RegExp) => lines.find(([line]) => pattern.test(line))?.[1] ?? Number.NaN,
    sum: (pattern: RegExp) => lines.reduce((sum, [line]) => sum + Number(pattern.exec(line)?.[1] ?? 0), 0),
  };
}
