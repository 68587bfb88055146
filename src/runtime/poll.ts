import { conditionOf, type Reason, textOf } from "./condition.js";
import { shortReason } from "./exchange.js";
import { scaled } from "./limits.js";
import { Progress } from "./progress.js";
import { currentScope, logProgress } from "./scope.js";
import { unlessAborted } from "./ssh/on-abort.js";

/** The time at which a wait times out. `CONSORTIUM_TIMEOUT_FACTOR` extends it. */
export class Deadline {
  readonly seconds: number;
  #end = 0;

  constructor(seconds: number) {
    this.seconds = scaled(seconds);
    this.renew();
  }

  /** Starts the period again, after progress. */
  renew(): void {
    this.#end = Date.now() + this.seconds * 1000;
  }

  /** The remaining milliseconds, or 0 if the deadline has passed. */
  get left(): number {
    return Math.max(0, this.#end - Date.now());
  }
}

/** A wait timed out. The message names the awaited condition and the last observed state. */
export class TimeoutError extends Error {}

/** Resolves after a delay, also with fake timers in tests. @throws if the scope is aborted */
export function sleep(milliseconds: number): Promise<void> {
  let timer: NodeJS.Timeout;
  const elapsed = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, milliseconds);
  });
  return unlessAborted(currentScope()?.signal, elapsed).finally(() => clearTimeout(timer));
}

/** The delays between attempts. Each is `factor` times the previous delay, up to `maxMs`. Default: a constant delay. */
export interface Backoff {
  readonly pauseMs: number;
  readonly factor?: number;
  readonly maxMs?: number;
}

/**
 * Calls `probe` until `isFinal` accepts the result, and returns that result. Polling stops if either function throws.
 * @param isFinal also receives the time since the first attempt started and the delay before the next attempt
 */
export async function poll<T>(
  { pauseMs, factor = 1, maxMs = pauseMs }: Backoff,
  probe: () => Promise<T>,
  isFinal: (result: T, elapsedMs: number, nextPauseMs: number) => boolean,
): Promise<T> {
  const startedAt = Date.now();
  for (let pause = pauseMs; ; pause = Math.min(pause * factor, maxMs)) {
    const result = await probe();
    if (isFinal(result, Date.now() - startedAt, pause)) return result;
    await sleep(pause);
  }
}

/** The result of one attempt: the value, or the state observed instead. */
export type Attempt<T> = { readonly done: T } | { readonly observed: Reason };

/** Converts the error of a request to a failed attempt. */
export function failedAttempt(error: unknown): { readonly observed: string } {
  return { observed: shortReason(error) };
}

/** The interval between the progress lines of a wait. */
export const reportIntervalMs = 15_000;

/** Polls with backoff (50 ms to 2 s) until an attempt succeeds, and reports a long wait. A rising height renews the deadline. @throws TimeoutError */
export async function pollUntil<T>(
  deadline: Deadline,
  what: string,
  probe: () => Promise<Attempt<T>>,
): Promise<T> {
  const backoff = { pauseMs: 50, factor: 1.5, maxMs: 2000 };
  let reported = 0;
  const progress = new Progress();
  const last = await poll(backoff, probe, (one, elapsedMs, pauseMs) => {
    if ("done" in one) return true;
    const { hasAdvanced, text } = progress.observe([conditionOf(one.observed)]);
    if (hasAdvanced) deadline.renew();
    if (deadline.left < pauseMs) return true;
    if (elapsedMs - reported >= reportIntervalMs) {
      reported = elapsedMs;
      logProgress(`waiting for ${what}, after ${Math.round(elapsedMs / 1000)} s: ${text}`);
    }
    return false;
  });
  if ("done" in last) return last.done;
  throw new TimeoutError(
    `timed out after ${deadline.seconds} s waiting for ${what}; last observed: ${textOf(last.observed)}`,
  );
}
