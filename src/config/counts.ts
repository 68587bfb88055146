import { formatLimit, type InputLimit } from "../files/limits.js";
import type { Finding } from "./findings.js";

/** How many of something a stack has. */
export interface Count {
  readonly path: string;
  /** What is counted, in the plural. */
  readonly of: string;
  readonly count: number;
  readonly limit: InputLimit;
  readonly remedy: string;
}

/** Returns the number of entries in these maps and lists. */
export function entriesIn(...all: readonly (object | undefined)[]): number {
  return all.reduce<number>((sum, one) => sum + Object.keys(one ?? {}).length, 0);
}

/** Returns an error for each count that is above its limit. */
export function excessiveCounts(counts: readonly Count[]): Finding[] {
  return counts
    .filter(({ count, limit }) => count > limit.most)
    .map(({ path, of, count, limit, remedy }) => ({
      path,
      rule: "too-large",
      severity: "error",
      message: `the stack has too many ${of}`,
      found: formatLimit({ most: count }),
      allowed: `at most ${formatLimit(limit)} (docs/reference/limits.md)`,
      remedy,
    }));
}
