/** The progress of work that grows with a ledger. */

import { type Condition, textOf } from "./condition.js";

/** The rate is the average of one to two such periods. */
const periodMs = 60_000;

interface Sample {
  readonly at: number;
  readonly of: number;
  readonly ms: number;
}

/** Measures how fast one position approaches its target, which may rise too. */
export class Meter {
  #since: Sample;
  #next: Sample;
  #last: Sample;
  #highest: number;

  constructor(at: number, of: number) {
    this.#since = this.#next = this.#last = { at, of, ms: Date.now() };
    this.#highest = at;
  }

  /** @returns whether the position is higher than ever before */
  update(at: number, of: number): boolean {
    this.#last = { at, of, ms: Date.now() };
    if (this.#last.ms - this.#next.ms >= periodMs) [this.#since, this.#next] = [this.#next, this.#last];
    if (at <= this.#highest) return false;
    this.#highest = at;
    return true;
  }

  /** Returns a suffix such as ` (21 blocks/s, 2h 5m left)`, or "" while the position does not rise. */
  estimate(unit: string): string {
    const from = this.#since;
    const to = this.#last;
    const seconds = (to.ms - from.ms) / 1000;
    if (to.at <= from.at || seconds === 0) return "";
    const closed = from.of - from.at - (to.of - to.at);
    const left =
      closed > 0
        ? `${formatDuration(Math.ceil((Math.max(0, to.of - to.at) * seconds) / closed))} left`
        : "not faster than the ledger grows";
    return ` (${Number(((to.at - from.at) / seconds).toPrecision(2))} ${unit}/s, ${left})`;
  }
}

/** Follows the conditions of one wait. */
export class Progress {
  readonly #meters = new Map<string, Meter>();

  /** @returns whether a height has risen, the conditions with their estimates, and a key that omits the heights */
  observe(conditions: readonly Condition[]) {
    let hasAdvanced = false;
    const keys: string[] = [];
    const texts = conditions.map(({ condition, parts = [condition] }) => {
      let subject = "";
      const shown = parts.map((part) => {
        if (typeof part === "string") {
          subject += part;
          return part;
        }
        const meter = this.#meters.get(subject) ?? new Meter(part.at, part.of);
        this.#meters.set(subject, meter);
        if (meter.update(part.at, part.of)) hasAdvanced = true;
        return textOf(part) + meter.estimate("blocks");
      });
      keys.push(subject);
      return shown.join("");
    });
    return { hasAdvanced, text: texts.join("; "), key: keys.join("\n") };
  }
}

const units = [
  ["d", 86_400],
  ["h", 3600],
  ["m", 60],
  ["s", 1],
] as const;

/** Formats seconds in the two largest units: `3d 4h`, `2h 5m`, `42s`. */
export function formatDuration(seconds: number): string {
  const at = units.findIndex(([, size]) => seconds >= size);
  const [first, second] = units.slice(at < 0 ? -1 : at);
  if (!first) return `${seconds}s`;
  const [unit, size] = first;
  const rest = second === undefined ? 0 : Math.floor((seconds % size) / second[1]);
  return `${Math.floor(seconds / size)}${unit}${second !== undefined && rest > 0 ? ` ${rest}${second[0]}` : ""}`;
}
