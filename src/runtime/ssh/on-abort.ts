/**
 * Calls `act` once when the signal is aborted, or immediately if it is already aborted: a signal does not report an
 * abort that happened before the listener was added. Returns a function that stops watching.
 */
export function onAbort(signal: AbortSignal | undefined, act: () => void): () => void {
  if (signal?.aborted) act();
  else signal?.addEventListener("abort", act, { once: true });
  return () => signal?.removeEventListener("abort", act);
}
