/** Checks this machine's clock, which dates every certificate and request that it signs. */

import type { ClockSkew } from "../runtime/clock.js";
import { clockFailSeconds } from "../runtime/clock.js";
import { ConnectionPool, failFast } from "../runtime/connection-pool.js";
import type { Action } from "./action.js";
import { openRecordStore } from "./records/open.js";
import type { RecordLocation } from "./records/record-store.js";

/**
 * Returns why this machine must sign nothing: all clocks that could be read differ from it in the same direction. If
 * only some differ, those servers are wrong, which is a matter for the preflight and must not delay a revocation.
 */
export function clockRefusal(skews: ReadonlyMap<string, ClockSkew>): string | undefined {
  const all = [...skews.values()].filter(({ aheadSeconds }) => Number.isFinite(aheadSeconds));
  const direction = Math.sign(all[0]?.aheadSeconds ?? 0);
  const least = Math.min(...all.map((one) => direction * one.aheadSeconds - one.uncertainSeconds));
  if (all.length === 0 || least <= clockFailSeconds) return undefined;
  return (
    `this machine's clock is ${Math.round(least)} s ${direction > 0 ? "behind" : "ahead of"} that of ${[...skews.keys()].join(", ")}. Nothing was issued or signed.\n` +
    "Next: synchronise this machine's clock with NTP. If it is right, synchronise the others"
  );
}

/** Returns the {@link clockRefusal} for a stack. Ignores the servers that do not respond. */
export async function observeClock(
  location: RecordLocation,
  connections: ConnectionPool,
): Promise<string | undefined> {
  return clockRefusal(await sampleClocks(location, connections));
}

async function sampleClocks(location: RecordLocation, connections: ConnectionPool) {
  const samples = await Promise.allSettled(openRecordStore(location, connections).sampleClocks());
  return new Map(samples.flatMap((one) => (one.status === "fulfilled" ? [one.value] : [])));
}

/** Returns the median of the servers' times, in ms. This machine's clock breaks a tie, and counts if no server responds. */
export async function serversTimeMs(location: RecordLocation, connections: ConnectionPool): Promise<number> {
  const skews = [...(await sampleClocks(location, connections)).values()];
  const ahead = skews.map(({ aheadSeconds }) => aheadSeconds).filter(Number.isFinite);
  if (ahead.length % 2 === 0) ahead.push(0);
  return Math.round(Date.now() + 1000 * (ahead.sort((a, b) => a - b)[ahead.length >> 1] ?? 0));
}

/** Fails with the {@link clockRefusal}. */
export const checkClock: Action<RecordLocation> = {
  async run(location) {
    const refusal = await ConnectionPool.during(
      (connections) => observeClock(location, connections),
      failFast,
    );
    if (refusal) throw new Error(refusal);
  },
};
