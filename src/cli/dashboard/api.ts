/** The JSON that the dashboard's server sends to its page. */
import type { BlockSummary, DescribedBlock, DescribedTransaction } from "../../topology/model/ledger.js";
import type { StatusReport } from "../../topology/status/report.js";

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
  blocks(query: { readonly ledger: string; readonly last?: string }): readonly BlockSummary[];
  block(query: { readonly ledger: string; readonly number: string }): DescribedBlock;
  tx(query: {
    readonly id: string;
  }): DescribedTransaction & { readonly ledger: string; readonly block: number };
}

/** The number of blocks on one page. */
export const pageSize = 10;
