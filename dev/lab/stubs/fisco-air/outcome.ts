/** Receipt statuses other than 0 (bcos-protocol/TransactionStatus.h). */
export const statuses = {
  unknown: 1,
  outOfGas: 12,
  precompiledError: 15,
  revert: 16,
  noSuchContract: 19,
} as const;

/** The result of a 3.x transaction or call. */
export interface Outcome {
  readonly status: number;
  readonly output: string;
  /** Address of the deployed contract. */
  readonly contractAddress?: string;
  /** The addresses have no `0x`. */
  readonly logs?: readonly { readonly address: string; readonly topics: string[]; readonly data: string }[];
}
