import { shortReason } from "../../runtime/exchange.js";
import type { StatusFinding } from "../../topology/health/status/report.js";

/** One node's copy of a ledger. */
export interface Replica {
  readonly name: string;
  /** Number of its last block. */
  readonly last: number;
  hashAt(number: number): Promise<string>;
}

/**
 * Compares each replica's last block with the same block of the longest replica. If the hashes match, the replica may
 * be behind but has not forked.
 * @param ledger the ledger's name in messages, e.g. `channel mychannel`
 */
export async function findForks(ledger: string, replicas: readonly Replica[]): Promise<StatusFinding[]> {
  const [longest, ...others] = [...replicas].sort((a, b) => b.last - a.last);
  if (!longest) return [];
  const found = others.map(async ({ name: subject, last, hashAt }): Promise<StatusFinding[]> => {
    try {
      const [own, theirs] = await Promise.all([hashAt(last), longest.hashAt(last)]);
      const message = `${ledger}: block ${last} has hash ${own.slice(0, 12)}, but ${theirs.slice(0, 12)} at ${longest.name}`;
      return own === theirs ? [] : [{ level: "bad", subject, message, alarm: "ledger-fork" }];
    } catch (error) {
      const message = `${ledger}: block ${last} could not be compared with ${longest.name}: ${shortReason(error)}`;
      return [{ level: "unknown", subject, message }];
    }
  });
  return (await Promise.all(found)).flat();
}
