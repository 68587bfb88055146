import { existsSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { formatLimit, inputLimits } from "../files/limits.js";
import { secretPlaceholder } from "./errors/redact.js";
import type { Finding } from "./findings.js";
import { isMap } from "./is-map.js";
import { networkKeys } from "./networks.js";
import { type PulumiFile, readPulumiFile } from "./pulumi/file.js";
import { foreignFindings, namespace, namespaceFindings, settingOf, strayFindings } from "./pulumi/keys.js";
import { extensions, isFile, type PulumiProject, readProject, stackFileIn } from "./pulumi/project.js";
import { isEncrypted, type SharedSetting, withShared } from "./pulumi/shared.js";
import { stackSchema } from "./schema.js";
import { stackNameFindings, stackOfFile } from "./stack-name.js";
import { parseYaml } from "./yaml/yaml-file.js";

/** The `consortium` configuration that Pulumi gives a stack: that of its file, and that of the project file. */
export interface StackFile {
  /** `prod` for `Pulumi.prod.yaml`; otherwise the file's name without its extension. */
  readonly stack: string;
  /** The base directory for relative paths: the project directory, or the file's directory if there is no project. */
  readonly directory: string;
  /** The keys of the namespace `consortium`, without the prefix. */
  readonly raw: Readonly<Record<string, unknown>>;
  /** The stack file's own values, before JSON text is parsed and the project's settings are added. */
  readonly own: Readonly<Record<string, unknown>>;
  readonly shared: readonly SharedSetting[];
  /** Set if the file imports ESC environments, which may add settings. */
  readonly hasEnvironment?: true;
  /** Structural errors in the stack file. */
  readonly findings: readonly Finding[];
  /** What Pulumi would reject or ignore in either file. These errors block only `validate` and updates. */
  readonly refusals: readonly Finding[];
}

/** Where the settings of an update come from. */
export interface SettingsOrigin {
  readonly file?: StackFile;
  /** The values of `--stack` and `--config-file`, for a remedy's command. */
  readonly stack?: string | undefined;
  readonly configFile?: string | undefined;
  /** Set if `Consortium.create` has passed them. */
  readonly isInCode?: true;
  /** The errors that only the source shows, such as those in {@link StackFile.refusals}. */
  readonly refusals: readonly Finding[];
}

/**
 * Reads a stack's settings as Pulumi does. Keys of other namespaces are ignored; secrets are not decrypted.
 * @param folder a directory of the project, which need not contain the stack file
 */
export function readStackFile(path: string, folder = dirname(path)): StackFile {
  const absolute = resolve(path);
  const stack = stackOfFile(absolute) ?? basename(absolute).replace(/\.[^.]*$/, "");
  const project = readProject(folder);
  const directory = project?.folder ?? dirname(absolute);
  const unread = { stack, directory, raw: {}, own: {}, shared: [], refusals: [] };
  const badName = stackNameFindings(stack);
  if (badName.length > 0) return { ...unread, findings: badName };
  const file = readPulumiFile(absolute, path);
  // For Pulumi, a missing stack file is an empty one.
  if (!file.ok && existsSync(absolute)) return { ...unread, findings: file.findings };

  const { config, environment } = contentOf(file);
  const keys = Object.keys(config);
  const own = settingsIn(config, project);
  const { values, shared, refusals } = project ? withShared(own, project) : { ...unread, values: own };
  const empty = {
    ...unread,
    ...(environment !== undefined && { hasEnvironment: true as const }),
    refusals: [
      ...refusals,
      ...(file.ok ? [...file.findings, ...strayFindings(file.value, file.text, project)] : []),
      ...keys.flatMap((key) => foreignFindings(key, project)),
      ...(project && stackFileIn(project, stack) === absolute ? ignoredFiles(absolute, project) : []),
      ...(project ? codeFindings(values, project) : []),
      ...sizeFindings(values, config, project),
    ],
  };
  const unusable = Object.entries(values).flatMap(([name, value]) =>
    jsonFindings(`${namespace}:${name}`, value),
  );
  if (unusable.length > 0) return { ...empty, findings: unusable };
  const findings = keys.flatMap((key) => namespaceFindings(key, project));
  // Shared settings without a network are no stack: its settings are elsewhere, or its name is misspelt.
  if (Object.keys(own).length + findings.length === 0 && networkKeys.every((key) => !(key in values)))
    return { ...empty, findings: file.ok ? [noConfig(path)] : file.findings };
  // A setting with a wrong namespace is still read, so that it is not also reported as missing.
  const misplaced = keys
    .filter((key) => namespaceFindings(key, project).length > 0)
    .map((key) => [key.slice(key.indexOf(":") + 1), config[key]] as const)
    .filter(([name]) => name in stackSchema.shape);
  const raw = [...misplaced, ...Object.entries(values)].map(([name, one]) => [
    name,
    maskSecrets(parsedJson(one)),
  ]);
  return { ...empty, raw: Object.fromEntries(raw), own, shared, findings };
}

function contentOf(file: PulumiFile) {
  const { config, environment }: Record<string, unknown> = Object(file.ok ? file.value : undefined);
  return { config: isMap(config) ? config : {}, environment };
}

function settingsIn(config: Readonly<Record<string, unknown>>, project: PulumiProject | undefined) {
  const named = Object.entries(config).map(([key, value]) => [settingOf(key, project), value] as const);
  return Object.fromEntries(named.flatMap(([name, value]) => (name === undefined ? [] : [[name, value]])));
}

/** Reports the files with settings that Pulumi does not read, because they have the wrong extension or directory. */
function ignoredFiles(stackFile: string, project: PulumiProject): Finding[] {
  return [stackFile, project.file].flatMap((used) =>
    [...new Set([used, join(project.folder, basename(used))])]
      .flatMap((path) => extensions.map((extension) => path.replace(/\.\w+$/, extension)))
      .filter((other) => other !== used && isFile(other))
      .filter((other) => {
        const { config } = contentOf(readPulumiFile(other, other));
        return Object.keys(settingsIn(config, project)).length > 0;
      })
      .map((other) => ({
        path: relative(project.folder, other),
        rule: "setting-ignored",
        severity: "error",
        message: `Pulumi ignores this file, and reads ${relative(project.folder, used)}`,
        remedy: `move its settings to ${relative(project.folder, used)}, and delete it`,
      })),
  );
}

/** Returns a text with the length of Go's JSON, which escapes the characters of HTML. */
const goJson = (value: unknown) => JSON.stringify(value).replace(/[<>&]/g, "\\u0000");

/**
 * Pulumi passes the configuration to the program in one variable, as a JSON map of texts. With a longer one, the program
 * and the provider cannot start, so they cannot report this. A secret counts with its ciphertext, which is longer.
 */
function sizeFindings(
  values: Readonly<Record<string, unknown>>,
  config: Readonly<Record<string, unknown>>,
  project: PulumiProject | undefined,
): Finding[] {
  const texts = [
    ...Object.entries(config).filter(([key]) => settingOf(key, project) === undefined),
    ...Object.entries(values).map(([name, value]) => [`${namespace}:${name}`, value] as const),
  ].map(([key, value]) => [key, typeof value === "string" ? value : goJson(value)] as const);
  const passed = texts.map(([key, text]) => [key.replace(":", ":config:"), text]);
  const bytes = Buffer.byteLength(`PULUMI_CONFIG=${goJson(Object.fromEntries(passed))}`);
  if (bytes < inputLimits.settings.most) return [];
  const [largest] = texts.reduce((a, b) => (b[1].length > a[1].length ? b : a));
  return [
    {
      path: settingOf(largest, project) ?? largest,
      rule: "too-large",
      severity: "error",
      message: "Pulumi cannot start the program with these settings on Linux",
      found: `${Math.ceil(bytes / 1024)} KiB of settings, of which this is the largest`,
      allowed: `less than ${formatLimit(inputLimits.settings)}`,
      remedy:
        "shorten it. Many servers belong in consortium:inventory, and many users at a CA (docs/guides/scale.md)",
    },
  ];
}

/** Offline, only the text of the entry point shows that a program has its own settings. The program checks it too. */
function codeFindings(values: object, { program, name }: PulumiProject): Finding[] {
  const mayRead = name === namespace || /fromStackFile|Config\(\s*["'`]consortium/.test(program);
  return /\bConsortium\.create\(/.test(program) && !mayRead ? Object.keys(values).map(ignoredByCode) : [];
}

/** Returns the error for a configured setting of a program that passes its own to `Consortium.create`. */
export function ignoredByCode(name: string): Finding {
  return {
    path: name,
    rule: "setting-ignored",
    severity: "error",
    message: "the program passes its own settings to Consortium.create, and ignores this one",
    remedy: `remove ${namespace}:${name} from the configuration, or use Consortium.fromStackFile`,
  };
}

/** Replaces every `{ secure: … }` by the placeholder. */
function maskSecrets(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(maskSecrets);
  if (!isMap(value)) return value;
  if (isEncrypted(value)) return secretPlaceholder;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, maskSecrets(one)]));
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

/** Checks whether neither the stack file nor the project has the settings of a stack. */
export function hasNoSettings(path: string, { raw, findings } = readStackFile(path)): boolean {
  const isMissing = !existsSync(path) && Object.keys(raw).length === 0;
  return isMissing || findings.some(({ rule }) => rule === "stack-file");
}
