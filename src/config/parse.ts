import { z } from "zod";
import { explainIssues, flattenIssues, valueAt } from "./errors/issues.js";
import type { Finding, Path } from "./findings.js";
import { unsupportedFeatures } from "./networks.js";
import { isOptional, metaOf, type Schema, schemaAt, unwrap } from "./schema-walk.js";

/** The result of parsing a value against a schema. */
export interface Parsed<T> {
  /** Undefined if placeholders could not produce a valid value. */
  readonly value: T | undefined;
  readonly findings: readonly Finding[];
  /** Paths whose values are not the user's: placeholders, and defaults of keys that may be misspelt. */
  readonly assumed: readonly Path[];
}

/** Maximum number of replacement rounds. A check of a whole map runs only once its fields are valid. */
const maxRounds = 4;

/**
 * Parses `raw` against a schema. Invalid values become findings and are replaced by placeholders, so that the rest can
 * be validated. Only the first round gives findings, because later rounds would describe the placeholders.
 */
export function parseAll<T extends z.ZodType>(schema: T, raw: unknown): Parsed<z.output<T>> {
  let result = schema.safeParse(raw);
  const { findings, doubtful } = explainIssues(schema, raw, result.error?.issues ?? [], unsupportedFeatures);
  const assumed = [...doubtful];
  let current = raw;
  for (let round = 0; round < maxRounds && !result.success; round++) {
    const replaced = assumeValid(schema, current, result.error.issues);
    assumed.push(...replaced.paths);
    current = replaced.raw;
    result = schema.safeParse(current);
  }
  return { value: stripPrototypes(result.data), findings, assumed };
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
  /** Paths of the placeholders, and of the maps that lost an entry. */
  readonly paths: readonly Path[];
}

/** Replaces values that zod rejected with valid ones, and drops unknown keys and invalid names. */
export function assumeValid(
  schema: Schema,
  raw: unknown,
  issues: readonly z.core.$ZodIssue[],
): WithPlaceholders {
  // Not `structuredClone`: the aliases of a YAML anchor share one object, and each needs its own replacement.
  const holder = JSON.parse(JSON.stringify({ root: raw }));
  /** Replaces the value at a path, or removes it if `value` is undefined. */
  const replace = (path: readonly PropertyKey[], value: unknown) => {
    const parent = valueAt(holder, ["root", ...path].slice(0, -1));
    const key = path.at(-1) ?? "root";
    if (typeof parent !== "object" || parent === null) return;
    if (value === undefined) Reflect.deleteProperty(parent, key);
    else Reflect.set(parent, key, value);
  };
  const paths = flattenIssues(issues).flatMap((issue): Path[] => {
    const parent = issue.path.slice(0, -1) as Path;
    if (issue.code === "unrecognized_keys") {
      for (const key of issue.keys) replace([...issue.path, key], undefined);
      return [];
    }
    if (issue.code === "invalid_key") {
      replace(issue.path, undefined);
      return [parent];
    }
    // A shorthand has no fields, and the fields of a union are unknown without its discriminator.
    const whole = typeof valueAt(raw, parent) !== "object" || "discriminator" in issue;
    const path = whole ? parent : (issue.path as Path);
    const field = schemaAt(schema, path, raw);
    replace(path, field && !isOptional(field) ? placeholderFor(field) : undefined);
    return [path];
  });
  return { raw: holder.root, paths };
}

/** Returns a value that the schema probably accepts. */
function placeholderFor(schema: Schema): unknown {
  const example = metaOf(schema).examples?.[0];
  const inner = unwrap(schema);
  if (example !== undefined) return example;
  if (inner instanceof z.ZodUnion) return inner.options[0] && placeholderFor(inner.options[0]);
  if (inner instanceof z.ZodNumber) return Math.max(inner.minValue ?? 1, 1);
  if (inner instanceof z.ZodBoolean) return false;
  if (inner instanceof z.ZodLiteral) return inner.value;
  if (inner instanceof z.ZodEnum) return inner.options[0];
  if (inner instanceof z.ZodArray) return [placeholderFor(inner.element)];
  if (inner instanceof z.ZodObject)
    return Object.fromEntries(
      Object.entries(inner.shape)
        .filter(([, field]) => !isOptional(field))
        .map(([key, field]) => [key, placeholderFor(field)]),
    );
  return inner instanceof z.ZodRecord ? {} : "assumed";
}
