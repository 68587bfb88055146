/** The fault tolerance of a PBFT chain (n ≥ 3f + 1). In 2.9, every sealer has weight 1. */
export interface FaultTolerance {
  /** The number of nodes that seal blocks. */
  readonly sealers: number;
  /** n: their total weight. */
  readonly weight: number;
  /** f: the weight that may fail. */
  readonly mayFail: number;
  /** n - f: the weight of connected, active sealers that the chain requires. */
  readonly needed: number;
}

/**
 * Computes the fault tolerance of sealers with these weights. Of a total weight n, f = floor((n - 1) / 3) may fail, and
 * n - f must agree on a block (FISCO-BCOS bcos-pbft, PBFTConfig::updateQuorum). In 2.9, every sealer has weight 1.
 * @param weights zeros, which denote other nodes, are ignored
 */
export function faultTolerance(weights: readonly number[]): FaultTolerance {
  const weight = sum(weights);
  const mayFail = faultsTolerated(weight);
  return { sealers: weights.filter((one) => one > 0).length, weight, mayFail, needed: weight - mayFail };
}

/** Returns f for a total weight, or for a number of sealers. */
export function faultsTolerated(total: number): number {
  return Math.max(0, Math.floor((total - 1) / 3));
}

/** Returns the sum of weights. */
export function sum(weights: readonly number[]): number {
  return weights.reduce((total, weight) => total + weight, 0);
}
