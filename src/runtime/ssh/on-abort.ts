/**
 * Calls `act` once when the signal is aborted. If the signal is already aborted, calls `act` immediately, which
 * `addEventListener` would not do. Returns a function that removes the listener.
 */
export function onAbort(signal: AbortSignal | undefined, act: () => void): () => void {
  if (signal?.aborted) act();
  else signal?.addEventListener("abort", act, { once: true });
  return () => signal?.removeEventListener("abort", act);
}
