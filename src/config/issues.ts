import { z } from "zod";
import { closest } from "./closest.js";
import { type Finding, formatPath, showValue, suggestion } from "./findings.js";
import type { SchemaRule } from "./schema-rules.js";
import { holdsSecret, knownKeys, metaOf, type Schema, schemaAt, unwrap } from "./schema-walk.js";

type Issue = z.core.$ZodIssue;

/** The fields of a finding derived from a schema issue, without path and value. */
type IssueDetails = Pick<Finding, "message" | "remedy"> & {
  readonly rule: SchemaRule;
  readonly allowed?: string;
};

/** Returns the raw value at a path. */
export function valueAt(raw: unknown, path: readonly PropertyKey[]): unknown {
  return path.reduce<unknown>(
    (value, key) =>
      typeof value === "object" && value !== null ? (value as Record<PropertyKey, unknown>)[key] : undefined,
    raw,
  );
}

/** Converts zod issues in `raw` to findings. */
export function findingsOf(schema: Schema, raw: unknown, issues: readonly Issue[]): Finding[] {
  return issues.flatMap((issue): Finding[] => {
    if (issue.code === "unrecognized_keys")
      return issue.keys.map((key) => unknownKey(schema, raw, [...issue.path, key]));
    const value = valueAt(raw, issue.path);
    const field = schemaAt(schema, issue.path);
    const meta = field ? metaOf(field) : {};
    const found =
      issue.code === "invalid_key" ? showValue(issue.path.at(-1)) : displayValue(schema, issue.path, value);
    const reading =
      value === undefined ? missing(field, discriminatorOptions(issue)) : read(issue, field, value, found);
    const remedy = issue.code === "invalid_key" ? undefined : meta.remedy;
    return [
      {
        path: formatPath(issue.path),
        severity: "error",
        ...reading,
        ...(value === undefined ? {} : { found }),
        remedy:
          typeof remedy === "function"
            ? remedy(valueAt(raw, issue.path.slice(0, -1)))
            : (remedy ?? reading.remedy),
      },
    ];
  });
}

function unknownKey(schema: Schema, raw: unknown, path: readonly PropertyKey[]): Finding {
  const parent = schemaAt(schema, path.slice(0, -1));
  const key = String(path.at(-1));
  const given = valueAt(raw, path.slice(0, -1));
  const known = parent ? knownKeys(parent, given) : [];
  const missingKeys = known.filter((name) => valueAt(given, [name]) === undefined);
  const guess = suggestion(key, missingKeys);
  const reported = mayShowKey(parent, key, known) ? path : [...path.slice(0, -1), notShown];
  return {
    path: formatPath(reported),
    rule: "unknown-key",
    severity: "error",
    message: guess === undefined ? "unknown key" : `unknown key: ${guess}`,
    allowed: known.join(", "),
    remedy: guess === undefined ? "remove the key, or use one of the known keys" : "correct the name",
  };
}

/** Returns the allowed values of the discriminator if the issue concerns one. */
function discriminatorOptions(issue: Issue): readonly unknown[] | undefined {
  return "options" in issue && Array.isArray(issue.options) ? issue.options : undefined;
}

function missing(field: Schema | undefined, forms: readonly unknown[] | undefined): IssueDetails {
  const { description, examples } = field ? metaOf(field) : {};
  const [example] = forms ?? examples ?? [];
  const allowed = forms ? forms.map(showValue).join(", ") : description;
  return {
    rule: "missing",
    message: "missing",
    ...(allowed === undefined ? {} : { allowed }),
    remedy: example === undefined ? "add it" : `add it, e.g. ${showValue(example)}`,
  };
}

function read(issue: Issue, field: Schema | undefined, value: unknown, found: string): IssueDetails {
  switch (issue.code) {
    case "invalid_type":
      return wrongType(issue.expected, field, value, found);
    case "invalid_value":
      return notAllowed(value, issue.values);
    case "too_small":
    case "too_big":
      return {
        rule: "out-of-range",
        message: "out of range",
        allowed: rangeOf(issue, field),
        remedy: Array.isArray(value) ? "add an entry" : "use a value in that range",
      };
    case "invalid_key":
      return {
        rule: "bad-name",
        message: "not a valid name",
        allowed: issue.issues.map(({ message }) => message).join("; "),
        remedy: "choose another name; names are used in host names, container names and certificates",
      };
    default: {
      const forms = discriminatorOptions(issue);
      if (forms) return notAllowed(value, forms);
      return {
        rule: "malformed",
        message: "malformed",
        allowed: expectedFormat(issue, field),
        remedy: exampleRemedy(field),
      };
    }
  }
}

function notAllowed(value: unknown, allowed: readonly unknown[]): IssueDetails {
  const values = allowed.map(String);
  const guess = typeof value === "number" ? undefined : suggestion(String(value), values);
  return {
    rule: "not-allowed",
    message: guess === undefined ? "not one of the allowed values" : `not allowed: ${guess}`,
    allowed: allowed.map((one) => showValue(one)).join(", "),
    remedy:
      typeof value === "number" && values.includes(String(value))
        ? `put it in quotes: "${value}"`
        : "use one of the allowed values",
  };
}

function wrongType(expected: string, field: Schema | undefined, value: unknown, found: string): IssueDetails {
  const allowed = { object: "a map", record: "a map by name", array: "a list", int: "an integer" }[expected];
  // Suggest quotes only if they make the value valid: they fix the version 2.5, but not a size without a unit.
  const quotes =
    (typeof value === "number" || typeof value === "boolean") &&
    field !== undefined &&
    z.safeParse(field, String(value)).success;
  return {
    rule: "wrong-type",
    message: "wrong type",
    allowed: allowed ?? `a ${expected}`,
    remedy: quotes ? `put it in quotes: "${found === notShown ? "…" : value}"` : exampleRemedy(field),
  };
}

function rangeOf(
  issue: z.core.$ZodIssueTooSmall | z.core.$ZodIssueTooBig,
  field: Schema | undefined,
): string {
  const inner = field && unwrap(field);
  if (inner instanceof z.ZodNumber) {
    const { minValue, maxValue } = inner;
    const open = maxValue === null || (maxValue >= Number.MAX_SAFE_INTEGER && issue.code === "too_small");
    return open ? `${minValue} or more` : `${minValue} to ${maxValue}`;
  }
  const what = inner instanceof z.ZodArray ? "entry" : "character";
  return issue.code === "too_small" ? `at least ${issue.minimum} ${what}` : `at most ${issue.maximum}`;
}

/** Returns the issue's message, or the field's description if zod has only its generic message. */
function expectedFormat(issue: Issue, field: Schema | undefined): string {
  if (issue.message !== "Invalid input") return issue.message;
  return (field && metaOf(field).description) ?? issue.message;
}

function exampleRemedy(field: Schema | undefined): string {
  const example = field && metaOf(field).examples?.[0];
  return example === undefined ? "correct the value" : `use a value such as ${showValue(example)}`;
}

/*
 * An invalid value may be a misplaced password. A finding therefore shows it only if the field is not sensitive and the
 * value resembles the expected type.
 */

/** Placeholder for a redacted value or key. */
const notShown = "(not shown)";

/** Formats an invalid value for a finding, or redacts it. @param path its path within `schema` */
function displayValue(schema: Schema, path: readonly PropertyKey[], value: unknown): string {
  const field = schemaAt(schema, path);
  const map = schemaAt(schema, path.slice(0, -1));
  const mayShow =
    field && !holdsSecret(field) && !(map && isBesideSecret(map)) && resemblesFieldType(field, value);
  return mayShow ? showValue(value) : notShown;
}

/** Checks whether an unknown key may be shown: a misspelt known key, or a plain word in a map without secrets. */
function mayShowKey(map: Schema | undefined, key: string, known: readonly string[]): boolean {
  if (closest(key, known).length > 0) return true;
  return map !== undefined && !isBesideSecret(map) && /^[A-Za-z]+$/.test(key);
}

/** Checks whether a direct field of the map is secret. */
function isBesideSecret(map: Schema): boolean {
  const inner = unwrap(map);
  return inner instanceof z.ZodObject && Object.values(inner.shape).some((field) => metaOf(field).secret);
}

/** Matches credentials such as `reader:PASSWORD`, but not an address such as `10.0.1.11:22`. */
const login = /^[^\s/:@]+:(?!\d+$)[^/:]+$/;

/** A number with an optional unit: `16GB`, `1.5`. */
const numberWithUnit = /^-?\d{1,15}([.,]\d{1,9})?\s*[A-Za-z]{0,3}$/;

/** Checks whether an invalid value resembles the field's type. */
function resemblesFieldType(field: Schema, value: unknown): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  const inner = unwrap(field);
  const text = String(value);
  if (inner instanceof z.ZodEnum) return closest(text, inner.options.map(String)).length > 0;
  if (inner instanceof z.ZodNumber || "pattern" in metaOf(field)) return numberWithUnit.test(text);
  if (inner instanceof z.ZodUnion) return inner.options.every((option) => resemblesFieldType(option, value));
  const isText = inner instanceof z.ZodString || inner instanceof z.ZodStringFormat;
  return isText && !login.test(text) && !text.includes("PRIVATE KEY");
}
