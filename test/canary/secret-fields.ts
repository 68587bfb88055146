import { z } from "zod";
import { environment } from "../../src/config/overrides.js";
import { assumeValid } from "../../src/config/parse.js";
import { metaOf, type Schema, unwrap } from "../../src/config/schema-walk.js";
import { newCanaryValue } from "./canary.js";

/**
 * Returns the paths of all secret fields of a schema, in every union variant. `*` matches any key or index. Environment
 * variables are omitted: one is secret only if the user encrypts it, so they have their own entry in `secretInputs`.
 */
export function secretPaths(schema: Schema, path: readonly string[] = []): string[] {
  const inner = unwrap(schema);
  if (inner === environment) return [];
  const below = () => {
    if (inner instanceof z.ZodObject)
      return Object.entries(inner.shape).flatMap(([key, field]) => secretPaths(field, [...path, key]));
    if (inner instanceof z.ZodRecord) return secretPaths(inner.valueType, [...path, "*"]);
    if (inner instanceof z.ZodArray) return secretPaths(inner.element, [...path, "*"]);
    if (inner instanceof z.ZodUnion) return inner.options.flatMap((option) => secretPaths(option, path));
    return [];
  };
  return [...new Set([...(metaOf(schema).secret ? [path.join(".")] : []), ...below()])];
}

/** A stack with planted secrets. */
export interface Planted {
  readonly raw: Readonly<Record<string, unknown>>;
  /** The planted values by field path. */
  readonly values: Readonly<Record<string, string>>;
}

/**
 * Sets a unique canary value in every secret field of the top-level sections that the stack defines, and generates any
 * required sibling fields.
 */
export function withSecrets(schema: z.ZodType, stack: Readonly<Record<string, unknown>>): Planted {
  let raw: unknown = structuredClone(stack);
  const values: Record<string, string> = {};
  const fields = secretPaths(schema).filter((path) => Object.hasOwn(stack, path.split(".")[0] ?? ""));
  for (const path of fields) {
    const value = newCanaryValue(path.replace(/[^a-z]+/gi, "-"));
    const planted = put(raw, path.split("."), value);
    const result = schema.safeParse(planted);
    const whole = result.success ? planted : assumeValid(schema, planted, result.error.issues).raw;
    // A stack uses one variant of a union. Skip the fields of the other variants.
    if (!JSON.stringify(whole).includes(value)) continue;
    raw = whole;
    values[path] = value;
  }
  return { raw: raw as Planted["raw"], values };
}

function put(within: unknown, [key, ...rest]: readonly string[], value: string): unknown {
  if (key === undefined) return value;
  const map = typeof within === "object" && within !== null ? within : {};
  const at = key === "*" ? (Object.keys(map)[0] ?? "planted") : key;
  const inner = put((map as Readonly<Record<string, unknown>>)[at], rest, value);
  return Array.isArray(map) ? Object.assign([...map], { [at]: inner }) : { ...map, [at]: inner };
}
