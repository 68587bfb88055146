/** Finds and masks the secrets that settings hold in plain text. */
import { z } from "zod";
import { holdsCredential, holdsKeyOrLogin } from "./credential.js";
import { secretPlaceholder } from "./errors/redact.js";
import type { Path } from "./findings.js";
import { environment } from "./overrides.js";
import { stackSchema } from "./schema.js";
import { metaOf, schemaAt, unwrap } from "./schema-walk.js";

/** A secret in plain text. */
export interface PlainSecret {
  readonly path: Path;
  /** False if the setting cannot be a Pulumi secret either. */
  readonly isEncryptable: boolean;
  /** Set if it is only suspected, because of this name or of the form of its value. */
  readonly variable?: string;
}

/** The maps and lists whose entries the user names freely, and that reach a program in plain text. */
const passedOn = ["args", "nodeConfig"];

function mapLeaves(value: unknown, path: Path, replace: (leaf: unknown, path: Path) => unknown): unknown {
  if (Array.isArray(value)) return value.map((one, at) => mapLeaves(one, [...path, at], replace));
  if (typeof value !== "object" || value === null) return replace(value, path);
  const entries = Object.entries(value).map(([key, one]) => [key, mapLeaves(one, [...path, key], replace)]);
  return Object.fromEntries(entries);
}

function fieldAt(path: Path) {
  const field = schemaAt(stackSchema, path);
  const parent = schemaAt(stackSchema, path.slice(0, -1));
  const map = parent && unwrap(parent);
  return {
    isSecret: field !== undefined && metaOf(field).secret === true,
    isEntry: map instanceof z.ZodRecord,
    isServiceVariable: map === environment,
  };
}

function secretAt(value: unknown, path: Path, harmless: readonly string[]): PlainSecret | undefined {
  if (typeof value !== "string" || value === secretPlaceholder) return undefined;
  const { isSecret, isEntry } = fieldAt(path);
  const variable = String(path.at(-1));
  if (isSecret && !isEntry) return { path, isEncryptable: true };
  if (isEntry && (isSecret || passedOn.includes(String(path.at(-2))))) {
    const isSuspect = !harmless.includes(variable) && holdsCredential(variable, value);
    return isSuspect ? { path, isEncryptable: isSecret, variable } : undefined;
  }
  return holdsKeyOrLogin(value) ? { path, isEncryptable: false } : undefined;
}

/**
 * Returns the secrets that are not placeholders.
 * @param harmless the names in `plainVariables`
 * @param path the place of `value` in the settings
 */
export function plainSecrets(value: unknown, harmless: readonly string[], path: Path = []): PlainSecret[] {
  const found: PlainSecret[] = [];
  mapLeaves(value, path, (leaf, at) => found.push(...[secretAt(leaf, at, harmless) ?? []].flat()));
  return found;
}

/** Replaces the plain secrets of settings, or of the part at `path`, by placeholders. */
export function withoutSecrets<Value>(value: Value, path: Path = []): Value {
  const harmless = path.length === 0 ? [Object(value).plainVariables ?? []].flat() : [];
  return mapLeaves(value, path, (leaf, at) => {
    if (typeof leaf !== "string") return leaf;
    const { isSecret, isServiceVariable } = fieldAt(at);
    return (isSecret && !isServiceVariable) || secretAt(leaf, at, harmless) ? secretPlaceholder : leaf;
  }) as Value;
}
