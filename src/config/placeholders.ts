import { z } from "zod";
import type { Path } from "./findings.js";
import { isOptional, metaOf, type Schema, schemaAt, unwrap } from "./schema-walk.js";

/** A configuration whose schema errors are replaced by placeholders, so that the rules can validate the rest. */
export interface WithPlaceholders {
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
  const copy: unknown = structuredClone(raw);
  const holder = { root: copy };
  const paths: Path[] = [];
  issues.forEach((issue, index) => {
    if (issue.code === "unrecognized_keys") {
      for (const key of issue.keys) remove(holder, ["root", ...issue.path, key]);
      return;
    }
    const path = issue.path as Path;
    paths.push(path);
    const field = schemaAt(schema, path);
    if (issue.code === "invalid_key") remove(holder, ["root", ...path]);
    // An enum gets its first value. A misspelt tier thus becomes the smallest, so servers do not seem too small.
    else if (field && isOptional(field) && !(unwrap(field) instanceof z.ZodEnum))
      remove(holder, ["root", ...path]);
    else if (field) put(holder, ["root", ...path], placeholderFor(field, index));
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

function put(root: unknown, path: readonly PropertyKey[], value: unknown): void {
  const parent = parentOf(root, path);
  const key = path.at(-1);
  if (parent && key !== undefined) parent[key] = value;
}

function remove(root: unknown, path: readonly PropertyKey[]): void {
  const parent = parentOf(root, path);
  const key = path.at(-1);
  if (parent && key !== undefined) delete parent[key];
}

function parentOf(root: unknown, path: readonly PropertyKey[]): Record<PropertyKey, unknown> | undefined {
  const parent = path
    .slice(0, -1)
    .reduce<unknown>(
      (value, key) =>
        typeof value === "object" && value !== null
          ? (value as Record<PropertyKey, unknown>)[key]
          : undefined,
      root,
    );
  return typeof parent === "object" && parent !== null ? (parent as Record<PropertyKey, unknown>) : undefined;
}
