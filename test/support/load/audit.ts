import type { Transaction } from "./record.js";

/** One peer's ledger: the amount by account, as a string. Missing accounts are omitted. */
export interface LedgerReading {
  readonly peer: string;
  readonly accounts: Readonly<Record<string, string>>;
}

/** The result of comparing client records with the ledgers. */
export interface Audit {
  /** Committed transactions missing from at least one ledger, with the affected peers. Must be empty. */
  readonly lost: readonly { readonly account: string; readonly peers: readonly string[] }[];
  /** Accounts on which the peers differ although no client observed a commit. Must be empty. */
  readonly differing: readonly string[];
  /** Transactions that are in a ledger although they were never endorsed. Must be empty. */
  readonly unexplained: readonly string[];
  /** Numbers of transactions with an unknown status that are in every ledger (present) or in no ledger (absent). */
  readonly unknownPresent: number;
  readonly unknownAbsent: number;
}

/**
 * Compares client records with the ledgers: every peer must hold each committed transaction with its exact amount.
 * @throws Error if no ledger was read, because the audit would then pass trivially
 */
export function audit(transactions: readonly Transaction[], readings: readonly LedgerReading[]): Audit {
  if (readings.length === 0) throw new Error("no peer's ledger was read");
  const lost: { account: string; peers: string[] }[] = [];
  const differing: string[] = [];
  const unexplained: string[] = [];
  let unknownPresent = 0;
  let unknownAbsent = 0;
  for (const { account, amount, outcome } of transactions) {
    const without = readings.filter(({ accounts }) => accounts[account] !== String(amount));
    const peers = without.map(({ peer }) => peer);
    if (outcome === "committed") {
      if (peers.length > 0) lost.push({ account, peers });
    } else if (peers.length > 0 && peers.length < readings.length) {
      differing.push(account);
    } else if (outcome === "unknown") {
      if (peers.length === 0) unknownPresent += 1;
      else unknownAbsent += 1;
    } else if (peers.length === 0) {
      unexplained.push(account);
    }
  }
  return { lost, differing, unexplained, unknownPresent, unknownAbsent };
}
