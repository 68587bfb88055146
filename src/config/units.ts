/**
 * Parses sizes and durations with units. Internally, sizes are whole MiB or bytes, as the field name indicates, and
 * durations are milliseconds.
 */

const sizeFactors = { B: 1, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3, TiB: 1024 ** 4 } as const;
const timeFactors = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 } as const;

/** Size format: an integer and a binary unit, e.g. `512KiB`, `16GiB`. */
export const sizePattern = /^(\d+)\s*(B|KiB|MiB|GiB|TiB)$/;

/** Duration format: an integer and a unit, e.g. `500ms`, `2s`. */
export const timePattern = /^(\d+)\s*(ms|s|m|h)$/;

/** Parses a size to bytes. Returns undefined if it is malformed. */
export function parseSize(text: string): number | undefined {
  return parseQuantity(sizePattern.exec(text), sizeFactors);
}

/** Parses a duration to milliseconds. Returns undefined if it is malformed. */
export function parseTime(text: string): number | undefined {
  return parseQuantity(timePattern.exec(text), timeFactors);
}

function parseQuantity(match: RegExpExecArray | null, factors: Readonly<Record<string, number>>) {
  const [, count, unit = ""] = match ?? [];
  return factors[unit] && Number(count) * factors[unit];
}

/** Formats a byte count in the largest unit that gives an integer: `10485760` is `10MiB`. */
export function formatSize(bytes: number): string {
  const units = Object.entries(sizeFactors).reverse();
  const [unit, factor] = units.find(([, size]) => bytes >= size && bytes % size === 0) ?? ["B", 1];
  return `${bytes / factor}${unit}`;
}

/** Formats a size in MiB like {@link formatSize}. */
export function formatMiB(mebibytes: number): string {
  return formatSize(mebibytes * sizeFactors.MiB);
}
