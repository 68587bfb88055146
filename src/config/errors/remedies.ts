import { z } from "zod";
import { defaultOf, isOptional, metaOf, type Schema, unwrap } from "../schema-walk.js";
import { convertSize, convertTime, sizePattern, timePattern } from "../units.js";
import { closest } from "./closest.js";

/*
 * A remedy proposes only values that the field accepts. `write X` is the user's own value in the required form, and
 * `such as X` is an example. Proposed values are never truncated, so that they can be pasted.
 */

/** Checks whether a field accepts a value. */
export const accepts = (field: Schema, value: unknown): boolean => z.safeParse(field, value).success;

/** Returns a size or duration in the field's notation. The result may still be out of range. */
export function convertQuantity(field: Schema, value: unknown): string | undefined {
  const { pattern } = metaOf(field);
  if (pattern === sizePattern.source) return convertSize(String(value));
  return pattern === timePattern.source ? convertTime(String(value)) : undefined;
}

/** Returns the valid value that the user probably meant. */
export function intendedValue(field: Schema, value: unknown): unknown {
  if (typeof value === "object" || value === "") return undefined;
  const text = String(value).trim();
  const lower = text.toLowerCase();
  const inner = unwrap(field);
  const options = inner instanceof z.ZodEnum ? inner.options.map(String) : [];
  const candidates = [
    convertQuantity(field, value),
    Object.entries(metaOf(field).aliases ?? {}).find(([alias]) => alias === lower)?.[1],
    ...options.filter((option) => Number(option) === value),
    /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : undefined,
    /^(true|yes|on)$/.test(lower) ? true : /^(false|no|off)$/.test(lower) ? false : undefined,
    ...(typeof value === "string" ? [...respellings(text), text.replace(/^v(?=\d)/, "")] : []),
    intendedWord(text, options),
    ...(inner instanceof z.ZodArray ? [text.split(/\s*,\s*/), [value]] : []),
  ];
  return candidates.find((one) => one !== undefined && accepts(field, one));
}

/** Returns the one word that is closest to a misspelt word. A number that is close to another is not a misspelling. */
export function intendedWord(word: string, known: readonly string[]): string | undefined {
  const near = /[A-Za-z]/.test(word) ? closest(word, known) : [];
  return near.length === 1 ? near[0] : undefined;
}

/** Returns variants of a name with the case and the separators that names usually need. */
export function respellings(name: string): string[] {
  const hyphenated = name.replace(/[_ ]+/g, "-");
  return [name, name.toLowerCase(), hyphenated, hyphenated.toLowerCase(), name.replace(/[ .-]+/g, "_")];
}

/** Returns a valid value for a field: its default, an example, or the first value that it allows. */
export function exampleOf(field: Schema): unknown {
  const inner = unwrap(field);
  const fallback = defaultOf(field);
  const candidates = [
    typeof fallback === "object" ? undefined : fallback,
    ...(metaOf(field).examples ?? []),
    ...(isOptional(field) ? [] : [inner instanceof z.ZodEnum ? inner.options[0] : undefined]),
  ];
  return candidates.find((one) => one !== undefined && accepts(field, one));
}

/** Returns the remedy for an invalid value whose intention is unknown. */
export function exampleRemedy(field: Schema | undefined): string {
  const example = field && exampleOf(field);
  if (example !== undefined) return `use a value such as ${JSON.stringify(example)}`;
  return `use an allowed value${field && isOptional(field) ? ", or remove the key" : ""}`;
}
