import { z } from "zod";
import { closest } from "./closest.js";
import type { Finding, Path } from "./findings.js";
import { findingsOf, valueAt } from "./issues.js";
import { isOptional, metaOf, type Schema, schemaAt, unwrap } from "./schema-walk.js";

/** The result of parsing a value against a schema. */
export interface Parsed<T> {
  /** Undefined if placeholders could not produce a valid value. */
  readonly value: T | undefined;
  readonly findings: readonly Finding[];
  /** Paths whose invalid values were replaced by placeholders. */
  readonly assumed: readonly Path[];
}

/** Maximum number of parse attempts. Several may be needed, because a placeholder can reveal another error. */
const maxAttempts = 5;

/**
 * Parses `raw` against a schema. Invalid values become findings and are replaced by placeholders, so that the rest can
 * be validated.
 */
export function parseAll<T extends z.ZodType>(schema: T, raw: unknown): Parsed<z.output<T>> {
  const findings: Finding[] = [];
  const assumed: Path[] = [];
  let current = raw;
  for (let round = 0; round < maxAttempts; round++) {
    const result = schema.safeParse(current);
    if (result.success) return { value: stripPrototypes(result.data), findings, assumed };
    const known = new Set(findings.map(({ path }) => path));
    findings.push(...findingsOf(schema, current, result.error.issues).filter(({ path }) => !known.has(path)));
    const replaced = assumeValid(schema, current, result.error.issues);
    assumed.push(...replaced.paths);
    current = replaced.raw;
  }
  return { value: undefined, findings, assumed };
}

/**
 * Removes the prototype from all maps, so that a lookup by a user-supplied name never returns an inherited property
 * such as `constructor` or `toString`.
 */
function stripPrototypes<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  for (const inner of Object.values(value)) stripPrototypes(inner);
  return Array.isArray(value) ? value : Object.setPrototypeOf(value, null);
}

/** A configuration whose schema errors are replaced by placeholders, so that the rules can validate the rest. */
interface WithPlaceholders {
  readonly raw: unknown;
  /** Paths that were replaced or removed. Later findings at these paths come from the placeholders, not the user. */
  readonly paths: readonly Path[];
}

/** Replaces values that zod rejected with valid ones, and drops unknown keys and invalid names. */
export function assumeValid(
  schema: Schema,
  raw: unknown,
  issues: readonly z.core.$ZodIssue[],
): WithPlaceholders {
  const holder = { root: structuredClone(raw) };
  /** Replaces the value at a path, or removes it if `value` is undefined. */
  const replace = (path: readonly PropertyKey[], value: unknown) => {
    const parent = valueAt(holder, ["root", ...path].slice(0, -1));
    const key = path.at(-1) ?? "root";
    if (typeof parent !== "object" || parent === null) return;
    if (value === undefined) Reflect.deleteProperty(parent, key);
    else Reflect.set(parent, key, value);
  };
  const paths: Path[] = [];
  issues.forEach((issue, index) => {
    if (issue.code === "unrecognized_keys") {
      for (const key of issue.keys) replace([...issue.path, key], undefined);
      return;
    }
    const path = issue.path as Path;
    paths.push(path);
    const field = schemaAt(schema, path);
    // An unknown enum value becomes the first one. For a tier, that is the smallest, so servers do not seem too small.
    const omitted = field && isOptional(field) && !(unwrap(field) instanceof z.ZodEnum);
    // A misspelt value of an optional enum becomes the intended one, because its default may cause further findings.
    const [intended] =
      field && isOptional(field) && issue.code === "invalid_value"
        ? closest(String(valueAt(raw, path)), issue.values.map(String))
        : [];
    if (issue.code === "invalid_key" || omitted) replace(path, undefined);
    else if (intended !== undefined) replace(path, intended);
    else if (field) replace(path, placeholderFor(field, index));
  });
  return { raw: holder.root, paths };
}

/** Returns a valid placeholder. Numbers and addresses are unique to avoid collisions. */
function placeholderFor(schema: Schema, nth: number): unknown {
  const example = metaOf(schema).examples?.[0];
  const inner = unwrap(schema);
  if (inner instanceof z.ZodUnion) return inner.options[0] && placeholderFor(inner.options[0], nth);
  if (inner instanceof z.ZodIPv4) return `192.0.2.${(nth % 254) + 1}`;
  if (inner instanceof z.ZodNumber) return Math.min(inner.maxValue ?? 0, 60_000) - nth;
  if (inner instanceof z.ZodLiteral) return inner.value;
  if (example !== undefined) return example;
  if (inner instanceof z.ZodEnum) return inner.options[0];
  if (inner instanceof z.ZodArray) return [placeholderFor(inner.element, nth)];
  if (inner instanceof z.ZodObject)
    return Object.fromEntries(
      Object.entries(inner.shape)
        .filter(([, field]) => !isOptional(field))
        .map(([key, field]) => [key, placeholderFor(field, nth)]),
    );
  return inner instanceof z.ZodRecord ? {} : "assumed";
}
