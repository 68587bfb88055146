import type { z } from "zod";
import type { Finding, Path } from "./findings.js";
import { findingsOf } from "./issues.js";
import { assumeValid } from "./placeholders.js";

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
