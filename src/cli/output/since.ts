import { InvalidArgumentError, Option } from "commander";
import { parseTime } from "../../config/units.js";

const day = 86_400_000;

/**
 * Parses a point in time: a relative duration (`90s`, `10m`, `24h`, `7d`) or a date (`2025-06-01`,
 * `2025-06-01T12:00:00Z`). Returns `undefined` when it is neither.
 */
export function parseSince(text: string, now: Date): Date | undefined {
  const days = /^(\d+)\s*d$/.exec(text)?.[1];
  const age = days === undefined ? parseTime(text) : Number(days) * day;
  if (age !== undefined) return new Date(now.getTime() - age);
  if (!/^\d{4}-\d{2}-\d{2}(T[\d:.]+(Z|[+-]\d{2}:\d{2})?)?$/.test(text)) return undefined;
  // A time without a zone is UTC, not this machine's time.
  const date = new Date(/T[\d:.]+$/.test(text) ? `${text}Z` : text);
  return Number.isNaN(date.getTime()) ? undefined : date;
}

/** Creates the shared `--since` option. */
export function sinceOption(): Option {
  return new Option(
    "--since <time>",
    "show entries newer than a duration (10m, 24h, 7d) or a UTC date",
  ).argParser((text) => {
    const moment = parseSince(text, new Date());
    if (!moment)
      throw new InvalidArgumentError(
        "Expected a duration such as 90s, 10m, 24h or 7d, or a date such as 2025-06-01T12:00:00Z.",
      );
    return moment;
  });
}
