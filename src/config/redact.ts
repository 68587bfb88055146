import { z } from "zod";
import { closest } from "./closest.js";
import { showValue } from "./findings.js";
import { holdsSecret, metaOf, type Schema, schemaAt, unwrap } from "./schema-walk.js";

/*
 * An invalid value may be a misplaced password. A finding therefore shows it only if the field is not sensitive and the
 * value resembles the expected type.
 */

/** Placeholder for a redacted value or key. */
export const notShown = "(not shown)";

/** Formats an invalid value for a finding, or redacts it. @param path its path within `schema` */
export function displayValue(schema: Schema, path: readonly PropertyKey[], value: unknown): string {
  const field = schemaAt(schema, path);
  const map = schemaAt(schema, path.slice(0, -1));
  const isOpen =
    field && !holdsSecret(field) && !(map && isBesideSecret(map)) && resemblesFieldType(field, value);
  return isOpen ? showValue(value) : notShown;
}

/** Checks whether an unknown key may be shown: a misspelt known key, or a plain word in a map without secrets. */
export function mayShowKey(map: Schema | undefined, key: string, known: readonly string[]): boolean {
  if (closest(key, known) !== undefined) return true;
  return map !== undefined && !isBesideSecret(map) && /^[A-Za-z]+$/.test(key);
}

/** Checks whether a direct field of the map is secret. */
function isBesideSecret(map: Schema): boolean {
  const inner = unwrap(map);
  return inner instanceof z.ZodObject && Object.values(inner.shape).some((field) => metaOf(field).secret);
}

/** `reader:PASSWORD`, but not `10.0.1.11:22`. */
const login = /^[^\s/:@]+:(?!\d+$)[^/:]+$/;

/** A number with an optional unit: `16GB`, `1.5`. */
const figure = /^-?\d{1,15}([.,]\d{1,9})?\s*[A-Za-z]{0,3}$/;

/** Checks whether an invalid value resembles the field's type. */
function resemblesFieldType(field: Schema, value: unknown): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  const inner = unwrap(field);
  const text = String(value);
  if (inner instanceof z.ZodEnum) return closest(text, inner.options.map(String)) !== undefined;
  if (inner instanceof z.ZodNumber || "pattern" in metaOf(field)) return figure.test(text);
  if (inner instanceof z.ZodUnion) return inner.options.every((option) => resemblesFieldType(option, value));
  const isText = inner instanceof z.ZodString || inner instanceof z.ZodStringFormat;
  return isText && !login.test(text) && !text.includes("PRIVATE KEY");
}
