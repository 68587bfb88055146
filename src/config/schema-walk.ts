import { z } from "zod";

/** Any zod schema, wrapped or not. */
export type Schema = z.core.$ZodType;

/** Metadata of a schema field. */
export interface FieldMeta {
  readonly description?: string;
  /** Remedy for a missing or invalid value, or a function that builds it from the unparsed parent map and root. */
  readonly remedy?: string | ((map: unknown, root: unknown) => string);
  /** Valid example values, for documentation and editors. */
  readonly examples?: readonly unknown[];
  /** Other tools' lower-case names for allowed values, or for a map's keys. A finding proposes the allowed one. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** The format of a size or duration, as the source of a regular expression. */
  readonly pattern?: string;
  /** The value must not be shown. */
  readonly secret?: boolean;
  /** The value is the path of a file that a backup saves. `program`: only the first word of a command, as `./PATH`. */
  readonly projectFile?: true | "program";
  /** The value is a secret that bypasses the plan, like the secret values in `env`. */
  readonly material?: true;
}

/** Returns the input schema inside optional, default, preprocess and transform wrappers. */
export function unwrap(schema: Schema): Schema {
  const inner = innerOf(schema);
  return inner === undefined ? schema : unwrap(inner);
}

/** Returns the metadata of a field. The outermost wrapper takes precedence. */
export function metaOf(schema: Schema): FieldMeta {
  const inner = innerOf(schema);
  return { ...(inner && metaOf(inner)), ...(z.globalRegistry.get(schema) as FieldMeta | undefined) };
}

/** Checks whether a field is or contains a secret. An invalid value of such a field may be the secret itself. */
export function holdsSecret(schema: Schema): boolean {
  if (metaOf(schema).secret) return true;
  const inner = unwrap(schema);
  if (inner instanceof z.ZodObject) return Object.values(inner.shape).some((field) => holdsSecret(field));
  if (inner instanceof z.ZodRecord) return holdsSecret(inner.valueType);
  if (inner instanceof z.ZodUnion) return inner.options.some(holdsSecret);
  return inner instanceof z.ZodArray && holdsSecret(inner.element);
}

/** Returns a field's default as a user would write it, or undefined if the field has no default. */
export function defaultOf(schema: Schema): unknown {
  if (schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault) return schema._zod.def.defaultValue;
  if (schema instanceof z.ZodPipe) return undefined;
  const inner = innerOf(schema);
  return inner && defaultOf(inner);
}

/** Checks whether a field may be omitted. */
export function isOptional(schema: Schema): boolean {
  if (
    schema instanceof z.ZodOptional ||
    schema instanceof z.ZodDefault ||
    schema instanceof z.ZodPrefault ||
    schema instanceof z.ZodUnknown
  )
    return true;
  const inner = innerOf(schema);
  return inner !== undefined && isOptional(inner);
}

/**
 * Returns the schema at a path, or undefined if the schema has no such path.
 * @param value the value of `schema`, which selects the variants of discriminated unions
 */
export function schemaAt(schema: Schema, path: readonly PropertyKey[], value?: unknown): Schema | undefined {
  const [head, ...rest] = path;
  if (head === undefined) return schema;
  const inner = unwrap(schema);
  const child = childOf(variantOf(inner, value) ?? inner, head);
  return child && schemaAt(child, rest, Object(value)[head]);
}

/** Returns the keys allowed in `value`. For a discriminated union, uses the variant that the value selects. */
export function knownKeys(schema: Schema, value: unknown): readonly string[] {
  const inner = unwrap(schema);
  const form = variantOf(inner, value) ?? inner;
  if (form instanceof z.ZodObject) return Object.keys(form.shape);
  if (form instanceof z.ZodDiscriminatedUnion) return [form.def.discriminator];
  if (form instanceof z.ZodUnion) return form.options.flatMap((option) => knownKeys(option, value));
  const keys = form instanceof z.ZodRecord ? form.keyType : undefined;
  return keys instanceof z.ZodEnum ? keys.options.map(String) : [];
}

function variantOf(schema: Schema, value: unknown): z.ZodObject | undefined {
  if (!(schema instanceof z.ZodDiscriminatedUnion)) return undefined;
  return unionVariants(schema).find(({ name }) => name === Object(value)[schema.def.discriminator])?.form;
}

/** Returns the variants of a discriminated union, each with its discriminator value. */
export function unionVariants(
  choice: z.ZodDiscriminatedUnion,
): { readonly name: string; readonly form: z.ZodObject }[] {
  return choice.options.flatMap((option) => {
    const form = unwrap(option);
    if (!(form instanceof z.ZodObject)) return [];
    const reported = form.shape[choice.def.discriminator];
    return reported instanceof z.ZodLiteral ? [{ name: String(reported.value), form }] : [];
  });
}

function innerOf(schema: Schema): Schema | undefined {
  if (
    schema instanceof z.ZodOptional ||
    schema instanceof z.ZodDefault ||
    schema instanceof z.ZodPrefault ||
    schema instanceof z.ZodNullable ||
    schema instanceof z.ZodReadonly
  )
    return schema.unwrap();
  if (schema instanceof z.ZodPipe) return schema.in instanceof z.ZodTransform ? schema.out : schema.in;
  return undefined;
}

function childOf(schema: Schema, key: PropertyKey): Schema | undefined {
  if (schema instanceof z.ZodObject) return schema.shape[String(key)];
  if (schema instanceof z.ZodRecord) return schema.valueType;
  if (schema instanceof z.ZodArray) return schema.element;
  if (schema instanceof z.ZodUnion)
    return schema.options.map((option) => childOf(unwrap(option), key)).find((child) => child !== undefined);
  return undefined;
}
