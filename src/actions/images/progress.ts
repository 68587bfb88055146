/** Formats a transfer, e.g. `71.9 MiB in 4.6 s`. */
export function formatTransfer(bytes: number, startedAtMs: number): string {
  return `${(bytes / 1024 ** 2).toFixed(1)} MiB in ${((Date.now() - startedAtMs) / 1000).toFixed(1)} s`;
}
