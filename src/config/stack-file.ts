import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { secretPlaceholder } from "./errors/redact.js";
import { type Finding, suggestion } from "./findings.js";
import { stackSchema } from "./schema.js";
import { stackNameFindings, stackOfFile } from "./stack-name.js";
import { parseYaml, readYaml } from "./yaml/yaml-file.js";

const namespace = "consortium";

/** The `consortium` configuration in a stack file. */
export interface StackFile {
  /** `prod` for `Pulumi.prod.yaml`; otherwise the file's name without its extension. */
  readonly stack: string;
  /**
   * The base directory for relative paths: the project directory, or the file's directory if no ancestor contains a
   * Pulumi.yaml.
   */
  readonly directory: string;
  /** The keys of the namespace `consortium`, without the prefix. */
  readonly raw: Readonly<Record<string, unknown>>;
  /** Set if the file imports ESC environments, which may add settings. */
  readonly hasEnvironment?: true;
  /** Structural errors in the stack file. */
  readonly findings: readonly Finding[];
}

/** Reads `Pulumi.<stack>.yaml`. Keys of other namespaces are ignored; secrets are not decrypted. */
export function readStackFile(path: string): StackFile {
  const absolute = resolve(path);
  const stack = stackOfFile(absolute) ?? basename(absolute).replace(/\.[^.]*$/, "");
  const unread = { stack, directory: findProjectDirectory(dirname(absolute)) ?? dirname(absolute), raw: {} };
  const badName = stackNameFindings(stack);
  if (badName.length > 0) return { ...unread, findings: badName };
  const content = readYaml(absolute, path);
  if (!content.ok) return { ...unread, findings: content.findings };

  const { config, environment } = Object(content.value);
  const empty = environment === undefined ? unread : { ...unread, hasEnvironment: true as const };
  if (!isMap(config)) return { ...empty, findings: [noConfig(path)] };
  const keys = Object.keys(config);
  const own = keys.filter((key) => key.startsWith(`${namespace}:`));
  const unusable = own.flatMap((key) => jsonFindings(key, config[key]));
  if (unusable.length > 0) return { ...empty, findings: unusable };
  const findings = keys.flatMap(namespaceFindings);
  // A setting with a wrong namespace is still read, so that it is not also reported as missing.
  const nameOf = (key: string) => key.slice(key.indexOf(":") + 1);
  const misplaced = keys.filter(
    (key) => namespaceFindings(key).length > 0 && nameOf(key) in stackSchema.shape,
  );
  return {
    ...empty,
    raw: Object.fromEntries(
      [...misplaced, ...own].map((key) => [nameOf(key), maskSecrets(parsedJson(config[key]))]),
    ),
    findings: own.length === 0 && findings.length === 0 ? [noConfig(path)] : findings,
  };
}

/** Returns the nearest directory, from this one upwards, that contains a Pulumi.yaml. */
function findProjectDirectory(directory: string): string | undefined {
  if (existsSync(join(directory, "Pulumi.yaml"))) return directory;
  const parent = dirname(directory);
  return parent === directory ? undefined : findProjectDirectory(parent);
}

function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Replaces every `{ secure: … }` by the placeholder. */
function maskSecrets(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(maskSecrets);
  if (!isMap(value)) return value;
  const keys = Object.keys(value);
  if (keys.length === 1 && typeof value.secure === "string") return secretPlaceholder;
  return Object.fromEntries(keys.map((key) => [key, maskSecrets(value[key])]));
}

/** Parses a map that is stored as JSON text, as `pulumi config set consortium:servers '{…}'` stores it. */
function parsedJson(value: unknown): unknown {
  if (typeof value !== "string" || !/^\s*[[{]/.test(value)) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/** Applies the YAML size limits to a JSON value. JSON is a subset of YAML. */
function jsonFindings(key: string, value: unknown): readonly Finding[] {
  if (typeof value !== "string" || parsedJson(value) === value) return [];
  const content = parseYaml(value, key);
  return content.ok ? [] : content.findings;
}

/** Reports a key whose namespace is missing or misspelt, because Pulumi would silently ignore that key. */
function namespaceFindings(key: string): Finding[] {
  const [space = "", rest] = key.split(":", 2);
  const correct = `${namespace}:${rest ?? key}`;
  const finding = {
    rule: "namespace",
    severity: "error",
    allowed: correct,
    remedy: `write ${correct}`,
  } as const;
  if (rest === undefined) return [{ path: `config.${key}`, message: "the key has no namespace", ...finding }];
  const guess = space === namespace ? undefined : suggestion(space, [namespace]);
  return guess ? [{ path: `config["${key}"]`, message: `unknown namespace: ${guess}`, ...finding }] : [];
}

function noConfig(path: string): Finding {
  return {
    path,
    rule: "stack-file",
    severity: "error",
    message: `no \`config:\` section with keys in the \`${namespace}\` namespace`,
    allowed: "a Pulumi stack file, e.g. Pulumi.prod.yaml",
    remedy: `write the settings under config: as ${namespace}:tier, ${namespace}:servers, …`,
  };
}

/** Checks whether a stack file is missing, or has no settings of this package. */
export function hasNoSettings(path: string, { findings } = readStackFile(path)): boolean {
  return !existsSync(path) || findings.some(({ rule }) => rule === "stack-file");
}
