/** Returns the number of sealers that may fail: `(n - 1) / 3`, rounded down (PBFT, libconsensus). */
export function toleratedFailures(sealers: number): number {
  return Math.floor((sealers - 1) / 3);
}

/** Returns the quorum size, `n - f`. With 2 sealers, both are required. */
export function quorumSize(sealers: number): number {
  return sealers - toleratedFailures(sealers);
}

/**
 * Returns the connected sealer with the lowest index (including this node), or undefined without a quorum. Upstream
 * rotates the proposer by view, but the difference is not externally visible.
 */
export function proposer(sealers: readonly string[], observed: ReadonlySet<string>): string | undefined {
  const live = sealers.filter((id) => observed.has(id));
  return live.length < quorumSize(sealers.length) ? undefined : live[0];
}
