/** `config:` in the project file, and how Pulumi merges it into a stack's (sdk/go/common/workspace/config.go). */
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { safeParse } from "zod";
import { type Finding, formatPath, type Path } from "../findings.js";
import { isMap } from "../is-map.js";
import { stackSchema } from "../schema.js";
import { schemaAt } from "../schema-walk.js";
import { foreignFindings, namespace, namespaceFindings, settingOf, strayFindings } from "./keys.js";
import type { PulumiProject } from "./project.js";

/** A setting that the project file offers to all stacks. */
export interface SharedSetting {
  /** As it is written. */
  readonly key: string;
  readonly path: Path;
  readonly value: unknown;
  /** False if the stack, or an earlier key of the project, has a value at this path. */
  readonly applies: boolean;
}

/** A stack's settings with those of the project. */
export interface Merged {
  readonly values: Readonly<Record<string, unknown>>;
  readonly shared: readonly SharedSetting[];
  /** What Pulumi rejects or ignores in the project file. */
  readonly refusals: readonly Finding[];
}

interface Problem {
  readonly message: string;
  readonly remedy: string;
}

/** Checks whether a value is Pulumi's form of a ciphertext. */
export const isEncrypted = (value: unknown) =>
  isMap(value) && Object.keys(value).length === 1 && typeof value.secure === "string";

const hasEncrypted = (value: unknown): boolean =>
  isEncrypted(value) || (typeof value === "object" && Object.values(value ?? {}).some(hasEncrypted));

/**
 * Adds each setting of the project at whose path the stack has no value. Maps are not merged, but a key of the project
 * may be a path, such as `consortium:backup.repository`.
 * @param own the stack's values in our namespace, as they are written
 */
export function withShared(own: Readonly<Record<string, unknown>>, project: PulumiProject): Merged {
  const config = isMap(project.content?.config) ? project.content.config : {};
  const shared: SharedSetting[] = [];
  const found: Finding[] = [];
  let values: unknown = own;
  for (const key of Object.keys(config).sort()) {
    const report = (problem: Problem | undefined) => {
      if (problem)
        found.push({
          path: formatPath(["config", key]),
          rule: "project-file",
          severity: "error",
          ...problem,
        });
    };
    found.push(...namespaceFindings(key, project), ...foreignFindings(key, project));
    const name = settingOf(key, project);
    if (name === undefined) continue;
    const path = parsePath(name);
    const written = config[key];
    const declaration = isMap(written) ? written : { value: written };
    const invalid = path ? declarationProblem(written, project.name) : badPath;
    report(invalid);
    if (!path || invalid) continue;
    const present = lookUp(values, path);
    const value = declaration.default ?? declaration.value ?? undefined;
    if (hasEncrypted(value)) report(encrypted);
    if (value !== undefined) shared.push({ key, path, value, applies: present === undefined });
    if (present === undefined && value !== undefined) {
      if (path.length > 1 && isSpoiltByCoercion(path, value)) report(coercion);
      const merged = withValue(values, path, path.length > 1 ? coerced(value) : value, 0);
      const root = lookUp(values, path.slice(0, 1));
      if (merged === undefined || (root !== undefined && (typeof root !== "object" || isEncrypted(root))))
        report(conflict(name));
      values = merged ?? values;
    }
    report(unmetDeclaration(declaration, lookUp(values, path), name));
  }
  const { read, content } = project;
  if (content && !/^[\w.-]{1,100}$/.test(project.name ?? "")) found.push(badName);
  const shown = basename(project.file);
  found.push(...strayFindings(content, read.ok ? read.text : "", project));
  // The portability of YAML matters only for our settings.
  const ofFile = read.ok || !content || shared.length > 0 ? read.findings : [];
  const refusals = [...ofFile, ...found.map((one) => ({ ...one, path: `${shown}: ${one.path}` }))];
  return { values: Object(values), shared, refusals };
}

const badName: Finding = {
  path: "name",
  rule: "project-file",
  severity: "error",
  message: "Pulumi rejects a project without a valid name",
  allowed: "text of at most 100 letters, digits, dots, dashes and underscores",
  remedy: "correct the name, and put it in quotes if it is a number",
};

const coercion: Problem = {
  message: "Pulumi turns this text into a number or a boolean, even in quotes",
  remedy: "share the map that contains it, as KEY: {value: {NAME: TEXT}}, or move it to the stack files",
};

function isSpoiltByCoercion(path: Path, value: unknown): boolean {
  const field = schemaAt(stackSchema, path);
  return field !== undefined && safeParse(field, value).success && !safeParse(field, coerced(value)).success;
}

const badPath: Problem = {
  message: "the key is not a valid path",
  remedy: `write it like ${namespace}:overrides.peer or ${namespace}:overrides["peer0.example.com"]`,
};

const encrypted: Problem = {
  message: "a secret is encrypted with the key of one stack, so it cannot be shared",
  remedy:
    "remove it, share the other values as paths, and set it for each stack with pulumi config set --secret --path. See docs/guides/environments.md#share-settings-between-stacks",
};

const conflict = (name: string): Problem => ({
  message: `Pulumi cannot add ${name} to the stack's value, which is not a map or list at that path`,
  remedy: "write the stack's value as a map, instead of a short form or JSON text, or remove this key",
});

const types: Readonly<Record<string, (value: unknown) => boolean>> = {
  string: (value) => typeof value !== "object" || isEncrypted(value),
  integer: (value) => /^[-+]?\d+$/.test(String(value)),
  boolean: (value) => /^(true|false)$/.test(String(value)),
  array: Array.isArray,
  object: (value) => isMap(value) && !isEncrypted(value),
};

/** Returns why Pulumi rejects an entry (project.json, and Validate in project.go). */
function declarationProblem(written: unknown, projectName: string | undefined): Problem | undefined {
  const wrap = { message: "Pulumi needs this value under `value:`", remedy: "write KEY: {value: …}" };
  if (!isMap(written))
    return written === null || (typeof written === "number" && !Number.isInteger(written)) ? wrap : undefined;
  const attributes = ["type", "items", "description", "secret", "default", "value"];
  if (Object.keys(written).some((key) => !attributes.includes(key))) return wrap;
  const has = (key: string) => (written[key] ?? undefined) !== undefined;
  if (has("value") && has("default"))
    return { message: "Pulumi rejects `value` together with `default`", remedy: "remove `default`" };
  if (projectName !== namespace && (has("default") || has("type") || !has("value")))
    return {
      message: `Pulumi allows \`default\` and \`type\`, or no value, only in a project that is named ${namespace}`,
      remedy: "write only `value:`; a stack can still override it",
    };
  if (
    has("type") &&
    (!Object.hasOwn(types, String(written.type)) || (written.type === "array" && !has("items")))
  )
    return {
      message: "Pulumi rejects this type",
      remedy: `remove \`type\`, or use one of ${Object.keys(types).join(", ")}; an array also needs \`items\``,
    };
  return undefined;
}

/** Returns why Pulumi rejects a stack's value because of the project's declaration. */
function unmetDeclaration(declaration: Readonly<Record<string, unknown>>, value: unknown, name: string) {
  const { type, secret } = declaration;
  const remedy = `correct ${namespace}:${name} in the stack file, or this declaration`;
  if (value === undefined) return { message: "the project requires a value that the stack lacks", remedy };
  if (type === undefined) return undefined;
  if (secret === true && !hasEncrypted(value)) return { message: "the project requires a secret", remedy };
  return types[String(type)]?.(value)
    ? undefined
    : { message: `the project requires the type ${type}`, remedy };
}

/** Parses `a.b["c.d"][0]` (resource/properties_path.go). */
function parsePath(name: string): Path | undefined {
  const parts = [...name.matchAll(/(?:^|\.)([^.[]+)|\["((?:\\"|[^"])*)"\]|\[(\d+)\]/gy)];
  const path = parts.map(
    ([, word, quoted, index]) => word ?? quoted?.replaceAll('\\"', '"') ?? Number(index),
  );
  const isWhole = parts.map(([text]) => text).join("") === name && !name.startsWith(".");
  return isWhole && typeof path[0] === "string" && !path.includes("__proto__") ? path : undefined;
}

function lookUp(value: unknown, [key, ...rest]: Path): unknown {
  if (key === undefined) return value;
  const fits = typeof key === "number" ? Array.isArray(value) : isMap(value) && !isEncrypted(value);
  return fits && Object.hasOwn(Object(value), key) ? lookUp(Object(value)[key], rest) : undefined;
}

/** Below the top level, Pulumi turns text that looks like a boolean or an integer into one (`coerce` in object.go). */
function coerced(value: unknown): unknown {
  if (value === "true" || value === "false") return value === "true";
  return typeof value === "string" && /^(0|[1-9]\d*|[-+]\d+)$/.test(value) ? Number(value) : value;
}

/** Returns a copy with a value at a path, or undefined if Pulumi refuses that (`Set` in object.go). */
function withValue(within: unknown, [key, ...rest]: Path, value: unknown, depth: number): unknown {
  if (key === undefined) return value;
  const isLeaf = typeof within !== "object" || isEncrypted(within);
  // Pulumi replaces a top-level value that is not a map or a list.
  const isReplaced = within === undefined || within === null || (isLeaf && depth === 1);
  if (isLeaf && !isReplaced) return undefined;
  const container = isReplaced ? (typeof key === "number" ? [] : {}) : within;
  const inner = withValue(lookUp(container, [key]), rest, value, depth + 1);
  if (inner === undefined) return undefined;
  if (typeof key === "string") return isMap(container) ? { ...container, [key]: inner } : undefined;
  const fits = Array.isArray(container) && key <= container.length;
  return fits ? Object.assign([...container], { [key]: inner }) : undefined;
}

/** Checks whether a path begins with another. */
export const startsWith = (path: Path, prefix: Path) =>
  isDeepStrictEqual(path.slice(0, prefix.length), prefix);

/** Returns the project's setting that provides a path. A value for that path in the stack file would hide all of it. */
export function providerOf(shared: readonly SharedSetting[], path: Path): SharedSetting | undefined {
  return shared.find((one) => one.applies && startsWith(path, one.path));
}
