/**
 * The outcome of a transaction:
 *
 * - `committed`: its commit status was VALID;
 * - `invalid`: it is in the ledger but failed validation;
 * - `refused`: it was not endorsed and therefore not submitted;
 * - `unknown`: it was submitted but its commit status was not read, so it may or may not be in the ledger.
 */
export type Outcome = "committed" | "invalid" | "refused" | "unknown";

/** A transaction as its client observed it. Times are milliseconds since the epoch. */
export interface Transaction {
  /** Name of the client's organisation. */
  readonly client: string;
  /** The unique account that it wrote. */
  readonly account: string;
  readonly amount: number;
  readonly id?: string;
  readonly begun: number;
  /** Time at which the outcome was known. */
  readonly ended: number;
  readonly outcome: Outcome;
  /** Number of resends, caused by a new chaincode definition on Fabric and by a missing receipt on FISCO BCOS. */
  readonly resends?: number;
  /** The network's error, if it was not committed. */
  readonly reason?: string;
}

/** All transactions from `begun` to `ended`, including those still in flight at the end. */
export interface LoadRecord {
  readonly begun: number;
  readonly ended: number;
  readonly transactions: readonly Transaction[];
}

/** Counts transactions by outcome. */
export function countOutcomes(transactions: readonly Transaction[]): Record<Outcome, number> {
  const counts = { committed: 0, invalid: 0, refused: 0, unknown: 0 };
  for (const { outcome } of transactions) counts[outcome] += 1;
  return counts;
}

/**
 * Returns the longest interval without a commit for any one client, in milliseconds. It includes the time before the
 * first commit and after the last. For a client without commits it is the whole duration.
 */
export function longestGap({ begun, ended, transactions }: LoadRecord): number {
  const clients = [...new Set(transactions.map(({ client }) => client))];
  if (clients.length === 0) return ended - begun;
  return Math.max(
    ...clients.map((name) => {
      const commits = transactions
        .filter(({ client, outcome }) => client === name && outcome === "committed")
        .map((transaction) => transaction.ended)
        .sort((one, other) => one - other);
      const moments = [begun, ...commits, ended];
      return Math.max(...moments.slice(1).map((moment, index) => moment - (moments[index] ?? moment)));
    }),
  );
}

/** Returns a time slice of a record. Commits are selected by their end time, failures by their start time. */
export function between({ transactions }: LoadRecord, begun: number, ended: number): LoadRecord {
  const at = (one: Transaction) => (one.outcome === "committed" ? one.ended : one.begun);
  return { begun, ended, transactions: transactions.filter((one) => at(one) >= begun && at(one) < ended) };
}
