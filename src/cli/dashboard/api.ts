/** The JSON that the dashboard's server sends to its page. */
import type { DescribedBlock, Details, LedgerTotals, LedgerWindow } from "../../protocols/ledger.js";
import type { StatusReport } from "../../topology/health/status/report.js";

/** The answer of each path below `/api/`, with its query parameters. A missing block or transaction is status 404. */
export interface Api {
  network(query: Record<string, never>): {
    readonly stack: string;
    /** The organisation of each service that has one. */
    readonly owners: Readonly<Record<string, string>>;
    /** The `type/name` of each ledger. */
    readonly ledgers: readonly string[];
  };
  status(query: Record<string, never>): StatusReport & { readonly checkedAt: string };
  /**
   * @param query.last default: the latest block
   * @param query.only starts at the newest block up to `last` that may have an invalid transaction
   */
  window(query: {
    readonly ledger: string;
    readonly last?: string;
    readonly only?: "invalid";
  }): LedgerWindow & {
    /** The newest block before these that may have an invalid transaction. Absent if none has. */
    readonly olderInvalid?: number | undefined;
  };
  /** The counts so far. A request continues the count in the background. */
  totals(query: { readonly ledger: string }): LedgerTotals & {
    /** What a sender is, e.g. `organisation`. */
    readonly sender: string;
    /** Why the count has stopped. The next request continues it. */
    readonly problem?: string | undefined;
  };
  configuration(query: { readonly ledger: string }): Details;
  /** A block with one page of transactions, from the index `from`. */
  block(
    query: Readonly<Record<"ledger" | "number" | "from", string>>,
  ): DescribedBlock & { readonly latest: number };
  /** The fields of the transaction at a position. */
  tx(query: Readonly<Record<"ledger" | "number" | "index", string>>): Details;
  /** The position of the first transaction with an ID, in any ledger. The start of an ID finds one that was just listed. */
  search(query: { readonly id: string }): Readonly<{ ledger: string; block: number; index: number }>;
}

/** The number of rows on one page. */
export const pageSize = 25;
