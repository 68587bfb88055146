/** Tells an operator which servers a command waits for. */

import { reportIntervalMs } from "./poll.js";

/** A healthy server answers sooner. */
const lateAfterMs = 2000;

const pending = new Set<{ readonly server: string; readonly sinceMs: number }>();

/**
 * Records that the command waits for a server, until `work` settles.
 * @param othersSeconds how long the server may itself wait for others. Default 0
 */
export function waitingFor<T>(server: string, work: Promise<T>, othersSeconds = 0): Promise<T> {
  const entry = { server, sinceMs: Date.now() + othersSeconds * 1000 };
  pending.add(entry);
  return work.finally(() => pending.delete(entry));
}

/** Runs `work`, and reports the servers that are late: when there is a new one, and then at intervals. */
export async function reportingWaits<T>(report: (line: string) => void, work: () => Promise<T>): Promise<T> {
  let reported = { servers: new Set<string>(), atMs: 0 };
  const timer = setInterval(() => {
    const now = Date.now();
    const late = [...pending].filter(({ sinceMs }) => now - sinceMs >= lateAfterMs);
    const servers = new Set(late.map(({ server }) => server).sort());
    const isDue = !servers.isSubsetOf(reported.servers) || now - reported.atMs >= reportIntervalMs;
    if (servers.size === 0 || !isDue) return;
    reported = { servers, atMs: now };
    report(`waiting for ${[...servers].join(", ")}`);
  }, lateAfterMs / 4);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}
