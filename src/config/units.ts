/**
 * Parses sizes and durations with units. Internally, sizes are whole MiB or bytes, as the field name indicates, and
 * durations are milliseconds.
 */

const sizeFactors = { B: 1, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3, TiB: 1024 ** 4 } as const;
const timeFactors = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 } as const;

/** Size format: an integer and a binary unit, e.g. `512KiB`, `16GiB`. */
export const sizePattern = /^(\d+)\s*(B|KiB|MiB|GiB|TiB)$/;

/** Duration format: integers with units, e.g. `500ms`, `2s` or, as Go prints it, `3m0s`. */
export const timePattern = /^(\d+\s*(ms|s|m|h))+$/;

/** Parses a size to bytes. Returns undefined if it is malformed. */
export function parseSize(text: string): number | undefined {
  return parseQuantity(sizePattern.exec(text), sizeFactors);
}

/** Parses a duration to milliseconds. Returns undefined if it is malformed. */
export function parseTime(text: string): number | undefined {
  if (!timePattern.test(text)) return undefined;
  const parts = [...text.matchAll(/(\d+)\s*(ms|s|m|h)/g)];
  return parts.reduce((sum, part) => sum + (parseQuantity(part, timeFactors) ?? 0), 0);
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

/**
 * Converts a size as Fabric, Docker or Kubernetes write it: `99 MB`, `512m`, `1.5Gi`, `10485760`. Like Fabric and Docker,
 * it reads every unit as binary. A small number without a unit is not converted, because it is unlikely to mean bytes.
 */
export function convertSize(text: string): string | undefined {
  const [, count, prefix = ""] = /^(\d+(?:\.\d+)?)\s*(?:([kmgt])i?)?b?$/i.exec(text.trim()) ?? [];
  const bytes = Number(count) * 1024 ** (prefix === "" ? 0 : "kmgt".indexOf(prefix.toLowerCase()) + 1);
  return Number.isSafeInteger(bytes) && (prefix !== "" || bytes >= 65_536) ? formatSize(bytes) : undefined;
}

const timeWords: readonly (readonly [RegExp, number])[] = [
  [/^(ms|millis(econds?)?)$/, 1],
  [/^s(ec(ond)?s?)?$/, timeFactors.s],
  [/^m(in(ute)?s?)?$/, timeFactors.m],
  [/^h((ou)?rs?)?$/, timeFactors.h],
  [/^d(ays?)?$/, 24 * timeFactors.h],
  [/^y(ears?)?$/, 8760 * timeFactors.h],
];

/** Converts a duration with a fraction or another unit: `1.5s`, `2 sec`, `30d`. */
export function convertTime(text: string): string | undefined {
  const [, count, word = ""] = /^(\d+(?:\.\d+)?)\s*([a-z]+)$/.exec(text.trim().toLowerCase()) ?? [];
  const time = Number(
    (Number(count) * (timeWords.find(([form]) => form.test(word))?.[1] ?? Number.NaN)).toFixed(3),
  );
  if (!Number.isSafeInteger(time)) return undefined;
  const [unit, factor] = Object.entries(timeFactors).findLast(([, size]) => time % size === 0) ?? ["ms", 1];
  return `${time / factor}${unit}`;
}
