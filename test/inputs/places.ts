import { z } from "zod";
import { valueAt } from "../../src/config/errors/issues.js";
import type { Path } from "../../src/config/findings.js";
import { assumeValid } from "../../src/config/parse.js";
import { stackSchema } from "../../src/config/schema.js";
import { type Schema, schemaAt, unionVariants, unwrap } from "../../src/config/schema-walk.js";
import { examples, type Raw, withValue } from "./examples.js";

/** A key of the schema in a stack that satisfies the schema. */
export interface Place {
  readonly stack: string;
  readonly raw: Raw;
  readonly path: Path;
  /** The path with `*` for names and indices, and with the variant of each discriminated union. */
  readonly pattern: string;
  readonly field: Schema;
  /** Whether the example sets the key. Otherwise `raw` is the example with the maps that lead to the key. */
  readonly written: boolean;
}

/** Returns the keys that the examples set, and once each key of the schema that they do not set. */
function allPlaces(): Place[] {
  const places: Place[] = [];
  const visited = new Set<string>();
  const visit = (stack: string, raw: Raw, path: Path, pattern: string, pass: "written" | "unset") => {
    const field = schemaAt(stackSchema, path, raw);
    if (!field) throw new Error(`the schema has no ${pattern}`);
    const value = valueAt(raw, path);
    if (pass === "written" && value === undefined) return;
    if (path.length > 0 && (pass === "written" || !visited.has(pattern)))
      places.push({ stack, raw, path, pattern, field, written: pass === "written" });
    const first = !visited.has(`${pattern} below`);
    visited.add(pattern);
    if (typeof value !== "object" && (pass === "written" || !first)) return;
    // A network type or a target that this example does not use is covered by another example.
    if (value === undefined && path.length === 1 && examples.some((one) => one.raw[String(path[0])])) return;
    if (pass === "unset") visited.add(`${pattern} below`);
    for (const { key, name, seed } of childrenOf(field, value)) {
      if (seed !== undefined && (pass === "written" || visited.has(`${pattern}${name}`))) continue;
      const seeded = seed === undefined ? raw : completed(withValue(raw, path, seed));
      if (seeded) visit(stack, seeded, [...path, key], `${pattern}${name}`, pass);
    }
  };
  for (const pass of ["written", "unset"] as const)
    for (const { stack, raw } of examples) visit(stack, raw, [], "", pass);
  return places;
}

/** A key below a field. `seed` is a value for the field under which the key can be set, if it has none. */
interface Child {
  readonly key: string | number;
  readonly name: string;
  readonly seed?: unknown;
}

function childrenOf(field: Schema, value: unknown): Child[] {
  const inner = unwrap(field);
  const isSet = typeof value === "object" && value !== null;
  const keys = isSet ? Object.keys(value) : [];
  const fieldsOf = ({ shape }: z.ZodObject, variant: string, seed: unknown) =>
    Object.keys(shape).map((key) => ({ key, name: `${variant}.${key}`, seed }));
  if (inner instanceof z.ZodObject)
    // A shorthand stands for the first key.
    return fieldsOf(
      inner,
      "",
      isSet ? undefined : typeof value === "string" ? { [Object.keys(inner.shape)[0] ?? ""]: value } : {},
    );
  if (inner instanceof z.ZodDiscriminatedUnion) {
    const { discriminator } = inner.def;
    return unionVariants(inner).flatMap(({ name, form }) => {
      const own = valueAt(value, [discriminator]) === name;
      // An example that has the variant provides a more realistic stack.
      const elsewhere = examples.some(({ raw }) =>
        JSON.stringify(raw).includes(`"${discriminator}":"${name}"`),
      );
      return own || !elsewhere
        ? fieldsOf(form, `(${name})`, own ? undefined : { [discriminator]: name })
        : [];
    });
  }
  if (inner instanceof z.ZodArray)
    return keys.length > 0
      ? keys.map((key) => ({ key: Number(key), name: ".*" }))
      : [{ key: 0, name: ".*", seed: [null] }];
  if (!(inner instanceof z.ZodRecord)) return [];
  if (keys.length > 0) return keys.map((key) => ({ key, name: ".*" }));
  const names = inner.keyType instanceof z.ZodEnum ? inner.keyType.options.map(String) : ["peer", "PEER"];
  const key = names.find((name) => z.safeParse(inner.keyType, name).success) ?? "";
  return [{ key, name: ".*", seed: { [key]: null } }];
}

/** Adds the required values. Returns undefined if the schema still rejects the stack. */
function completed(raw: Raw, rounds = 3): Raw | undefined {
  const { error } = stackSchema.safeParse(raw);
  if (!error) return raw;
  return rounds === 0
    ? undefined
    : completed(assumeValid(stackSchema, raw, error.issues).raw as Raw, rounds - 1);
}

export const places = allPlaces();

/** Returns the patterns of all keys of a schema, independently of the examples. */
export function patternsOf(schema: Schema, pattern = ""): string[] {
  const inner = unwrap(schema);
  const fields = ({ shape }: z.ZodObject, prefix: string) =>
    Object.entries(shape).map(([key, field]) => [`${prefix}.${key}`, field] as const);
  const children =
    inner instanceof z.ZodObject
      ? fields(inner, pattern)
      : inner instanceof z.ZodDiscriminatedUnion
        ? unionVariants(inner).flatMap(({ name, form }) => fields(form, `${pattern}(${name})`))
        : inner instanceof z.ZodRecord || inner instanceof z.ZodArray
          ? [[`${pattern}.*`, inner instanceof z.ZodRecord ? inner.valueType : inner.element] as const]
          : [];
  return children.flatMap(([name, field]) => [name, ...patternsOf(field, name)]);
}
