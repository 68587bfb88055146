/** A block, as `npx consortium ledger block` shows it. Hashes are hexadecimal. */
export interface DescribedBlock {
  /** The channel or group. */
  readonly ledger: string;
  readonly number: number;
  readonly hash: string;
  /** Empty for block 0. */
  readonly previousHash: string;
  /** ISO 8601. Absent if the network type has no block time. */
  readonly time?: string;
  /** The number of the latest configuration block up to this one. Absent if the network type has none. */
  readonly lastConfig?: number;
  readonly transactions: readonly DescribedTransaction[];
}

/** A transaction in a block. All text comes from clients and is untrusted. */
export interface DescribedTransaction {
  readonly id: string;
  /** The network type's result code, e.g. `VALID`. */
  readonly status: string;
  /** The contract and function, in a few words. */
  readonly summary: string;
  /** The network type's own fields, as JSON values. */
  readonly details: Readonly<Record<string, unknown>>;
}

/** A block in a list. */
export interface BlockSummary extends Pick<DescribedBlock, "number" | "hash" | "time"> {
  /** The number of its transactions. */
  readonly transactions: number;
}

/** The blocks up to `last`, which defaults to the latest one. */
export interface BlockRange {
  readonly last: number | undefined;
  readonly count: number;
}

/** Returns the numbers of the existing blocks in a range, newest first. */
export function numbersIn({ last, count }: BlockRange, latest: number): number[] {
  const first = Math.min(last ?? latest, latest);
  return Array.from({ length: Math.min(count, first + 1) }, (_, index) => first - index);
}
