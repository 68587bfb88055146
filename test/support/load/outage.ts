import { type LoadRecord, longestGap } from "./record.js";

/**
 * The longest pause that a Raft election explains: an election timeout of up to 10 s, a second one after a split vote,
 * a batch timeout of 0.2 s before and after them, and the 5.1 s after a commit in which the client submits nothing.
 */
const electionSeconds = 25.5;

/**
 * Describes the outage in one Fabric client's record, if it has one. An election does not affect endorsements, so it is
 * an outage, however short, if every gateway in turn fails to collect them.
 * @param gateways the number of peers between which the client fails over
 */
export function findOutage(record: LoadRecord, gateways: number): string | undefined {
  const calls = record.transactions.toSorted((one, other) => one.begun - other.begun);
  let refused = 0;
  for (const { outcome, reason } of calls) {
    refused = outcome === "refused" ? refused + 1 : 0;
    if (refused === gateways) return `${refused} consecutive calls were not endorsed: ${reason}`;
  }
  const seconds = longestGap(record) / 1000;
  return seconds > electionSeconds ? `no commit for ${seconds} s` : undefined;
}

/** Returns the channels whose outage a command in this log has announced. What `status` reports is no announcement. */
export function announcedOutages(log: string): string[] {
  const channels = log
    .split(/^\$ /m)
    .filter((entry) => /^.*\b(pulumi up|consortium (service restart|backup create)) /.test(entry))
    .flatMap((entry) =>
      [...entry.matchAll(/channel (\S+) is unavailable/g)].flatMap(([, name]) => name ?? []),
    );
  return [...new Set(channels)];
}
