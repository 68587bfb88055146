/** Returns the number of sealers that may fail: `(n - 1) / 3`, rounded down (PBFT, libconsensus). */
export function tolerated(sealers: number): number {
  return Math.floor((sealers - 1) / 3);
}

/** Returns the quorum size, `n - f`. With 2 sealers, both are required. */
export function needed(sealers: number): number {
  return sealers - tolerated(sealers);
}

/**
 * Returns the connected sealer with the lowest index (including this node), or undefined without a quorum. Upstream
 * rotates the proposer by view, but the difference is not externally visible.
 */
export function proposer(sealers: readonly string[], seen: ReadonlySet<string>): string | undefined {
  const live = sealers.filter((id) => seen.has(id));
  return live.length < needed(sealers.length) ? undefined : live[0];
}
