import { z } from "zod";
import { showValue } from "../findings.js";
import { holdsSecret, metaOf, type Schema, schemaAt, unwrap } from "../schema-walk.js";
import { closest } from "./closest.js";

/*
 * An invalid value may be a misplaced password. A finding shows it only if the field is not sensitive, and the value
 * has a form that settings have and generated passwords do not.
 */

/** Placeholder for a redacted value or key. */
export const skippedChecks = "(not shown)";

/** The placeholder for a `secure:` value, which only Pulumi's engine can decrypt. */
export const secretPlaceholder = "[secret]";

const harmless = [
  // A number, version or quantity: 2.5.12, 99 MB, 3m0s.
  /^[v+-]?(\d{1,20}([.,]\d{1,9}){0,3} ?[A-Za-z]{0,7} ?){0,3}$/,
  // Words: raft, round-robin, aarch64, x86_64.
  /^([A-Za-z]{1,16}([ ,_-]+[A-Za-z]{1,16}){0,3}|[a-z]{1,5}(86_)?64)$/,
  // A file: ./collections_config.json
  /^[\w./-]+\.(json|ya?ml|pem|tar)$/,
];

/** Matches credentials such as `reader:PASSWORD`, but not `10.0.1.11:22` or an image such as `basic:1.0`. */
const login = /^[^\s/:@]+:(?!(v?\d[\d.]*|latest)$)[^/:]+$/;

/** Checks whether a finding may quote the invalid value at a path of `raw`. */
export function mayShowValue(
  schema: Schema,
  raw: unknown,
  path: readonly PropertyKey[],
  value: unknown,
): boolean {
  const field = schemaAt(schema, path, raw);
  const map = schemaAt(schema, path.slice(0, -1), raw);
  if (!field || holdsSecret(field) || (map && isBesideSecret(map))) return false;
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  const text = String(value);
  // A value that is also a key of the file is a name.
  if (harmless.some((form) => form.test(text)) || JSON.stringify(raw).includes(`${JSON.stringify(text)}:`))
    return true;
  return resemblesField(field, text);
}

/** Formats a value that {@link mayShowValue} allows, and otherwise only its type. */
export function describeValue(value: unknown, visibility: "shown" | "redacted"): string {
  if (value === null) return "no value";
  if (visibility === "shown") return showValue(value);
  if (typeof value === "object") return Array.isArray(value) ? "a list" : "a map";
  return `a ${typeof value} ${skippedChecks}`;
}

/** Checks whether an unknown key may be shown. A password that YAML reads as a key has no value. */
export function mayShowKey(map: Schema, key: string, value: unknown, known: readonly string[]): boolean {
  if (closest(key, known).length > 0) return true;
  // Beside a secret, `USER: PASSWORD` is a likely mistake. A word with a value that is not text is a setting.
  if (isBesideSecret(map))
    return value !== null && typeof value !== "string" && /^[a-z]{2,16}([A-Z][a-z]+){0,3}$/.test(key);
  return (value === null ? /^[A-Za-z]+$/ : /^[\w./<-]+$/).test(key);
}

/** Checks whether a direct field of the map is secret. */
function isBesideSecret(map: Schema): boolean {
  const inner = unwrap(map);
  return inner instanceof z.ZodObject && Object.values(inner.shape).some((field) => metaOf(field).secret);
}

function resemblesField(field: Schema, text: string): boolean {
  const inner = unwrap(field);
  if (inner instanceof z.ZodEnum) return closest(text, inner.options.map(String)).length > 0;
  if (inner instanceof z.ZodUnion) return inner.options.every((option) => resemblesField(option, text));
  const isText = inner instanceof z.ZodString || inner instanceof z.ZodStringFormat;
  return isText && !("pattern" in metaOf(field)) && !login.test(text) && !text.includes("PRIVATE KEY");
}
