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
