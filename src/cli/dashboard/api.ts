/** The JSON that the dashboard's server sends to its page. */
import type { DescribedBlock, Details, LedgerWindow } from "../../protocols/ledger.js";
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
  /** @param query.last default: the latest block */
  window(query: {
    readonly ledger: string;
    readonly last?: string;
  }): LedgerWindow & { readonly senders: string };
  configuration(query: { readonly ledger: string }): Details;
  /** A block with one page of transactions, from the index `from`. */
  block(query: Readonly<Record<"ledger" | "number" | "from", string>>): DescribedBlock;
  /** The fields of the transaction at a position. */
  tx(query: Readonly<Record<"ledger" | "number" | "index", string>>): Details;
  /** The first transaction with an ID, in any ledger. */
  search(query: { readonly id: string }): {
    readonly ledger: string;
    readonly block: number;
    readonly fields: Details;
  };
}

/** The number of rows on one page. */
export const pageSize = 25;
