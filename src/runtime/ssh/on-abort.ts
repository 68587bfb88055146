/**
 * Calls `act` once when the signal is aborted. If the signal is already aborted, calls `act` immediately, which
 * `addEventListener` would not do. Returns a function that removes the listener.
 */
export function onAbort(signal: AbortSignal | undefined, act: () => void): () => void {
  if (signal?.aborted) act();
  else signal?.addEventListener("abort", act, { once: true });
  return () => signal?.removeEventListener("abort", act);
}

/** Settles like the promise, or rejects with the signal's reason if that is aborted first. */
export function unlessAborted<T>(signal: AbortSignal | undefined, promise: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const unwatch = onAbort(signal, () => reject(signal?.reason));
    promise.then(resolve, reject).finally(unwatch);
  });
}
