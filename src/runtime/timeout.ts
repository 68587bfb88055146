/** Settles like `work`, or rejects with `timedOut()` after `seconds`. It does not cancel `work`. */
export function withTimeout<T>(seconds: number, work: Promise<T>, timedOut: () => Error): Promise<T> {
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(timedOut()), seconds * 1000);
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}
