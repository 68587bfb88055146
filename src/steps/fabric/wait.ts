import { setTimeout as sleep } from "node:timers/promises";

/** The time at which a wait times out. */
export class Deadline {
  readonly seconds: number;
  readonly #end: number;

  constructor(seconds: number) {
    this.seconds = seconds;
    this.#end = Date.now() + seconds * 1000;
  }

  /** Milliseconds left, 0 when it has passed. */
  get left(): number {
    return Math.max(0, this.#end - Date.now());
  }
}

/** A wait timed out. The message names the awaited condition and the last observed state. */
export class TimeoutError extends Error {}

/** The result of one attempt: the value, or the state observed instead. */
export type Attempt<T> = { readonly done: T } | { readonly instead: string };

/** Polls with backoff (250 ms to 2 s) until an attempt succeeds. @throws TimeoutError */
export async function pollUntil<T>(
  deadline: Deadline,
  what: string,
  probe: () => Promise<Attempt<T>>,
): Promise<T> {
  for (let pause = 250; ; pause = Math.min(2000, pause * 1.5)) {
    const observed = await probe();
    if ("done" in observed) return observed.done;
    if (deadline.left < pause)
      throw new TimeoutError(
        `timed out after ${deadline.seconds} s waiting for ${what}; last observed: ${observed.instead}`,
      );
    await sleep(pause);
  }
}
