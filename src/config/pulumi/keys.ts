/** Configuration keys as Pulumi parses them (sdk/go/common/resource/config/key.go), and those that nothing reads. */
import { closest } from "../errors/closest.js";
import { type Finding, formatPath, type Path, suggestion } from "../findings.js";
import { isMap } from "../is-map.js";
import { stackSchema } from "../schema.js";
import type { PulumiProject } from "./project.js";

export const namespace = "consortium";

type Project = Pick<PulumiProject, "name" | "runsStackFiles"> | undefined;

/** Splits a key. One without a namespace belongs to the project. Returns undefined if Pulumi rejects the key. */
function parseKey(key: string, project: Project): { space: string; name: string } | undefined {
  const [, space = project?.name ?? "", name] = /^(?:([^:]*):(?:config:)?)?([^:]*)$/.exec(key) ?? [];
  return name === undefined ? undefined : { space, name };
}

/** Returns the name of a key in our namespace. */
export function settingOf(key: string, project: Project): string | undefined {
  const parsed = parseKey(key, project);
  return parsed?.space === namespace ? parsed.name : undefined;
}

const settingNames = Object.keys(stackSchema.shape);
const isSetting = (name: string) => settingNames.includes(name.replace(/[.[].*/s, ""));

/** Reports a key of `config` that is meant for this package, but whose namespace is missing or misspelt. */
export function namespaceFindings(key: string, project: Project): Finding[] {
  const { space, name } = parseKey(key, project) ?? { space: namespace, name: "" };
  if (space === namespace) return [];
  if (key.includes(":")) {
    const guess = space === project?.name ? undefined : suggestion(space, [namespace]);
    return guess ? [misplaced(key, `unknown namespace: ${guess}`, name)] : [];
  }
  if (key === namespace || key.startsWith(`${namespace}.`))
    return [
      misplaced(key, "the namespace must be part of each key", key.slice(namespace.length + 1) || "NAME"),
    ];
  const isOwnProgram = project !== undefined && !project.runsStackFiles;
  if (isOwnProgram && !isSetting(name)) return [];
  const finding = misplaced(key, "the key has no namespace", name);
  if (!isOwnProgram) return [finding];
  return [{ ...finding, remedy: `${finding.remedy}, or ${space}:${name} if your own program reads it` }];
}

/** Reports a setting in another namespace, unless the project has a program of its own, which may read it. */
export function foreignFindings(key: string, project: Project): Finding[] {
  const parsed = parseKey(key, project);
  if (!parsed) {
    const finding = misplaced(key, "Pulumi rejects a key with a second colon", "NAME");
    return [{ ...finding, remedy: `write ${namespace}:NAME, and nest the rest in its value` }];
  }
  const { space, name } = parsed;
  if (!project?.runsStackFiles || space === namespace || namespaceFindings(key, project).length > 0)
    return [];
  if (isSetting(name)) return [misplaced(key, `nothing reads this setting in the namespace ${space}`, name)];
  if (!isSetting(space)) return [];
  const finding = misplaced(key, `nothing reads the namespace ${space}`, space);
  return [{ ...finding, remedy: `write ${name} in the value of ${namespace}:${space}, or remove the key` }];
}

function misplaced(key: string, message: string, name: string): Finding {
  const allowed = `${namespace}:${name}`;
  const path = formatPath(["config", key]);
  return { path, rule: "namespace", severity: "error", message, allowed, remedy: `write ${allowed}` };
}

/** The top-level keys under which Pulumi does read configuration: an inline ESC environment, and a project template. */
const otherConfiguration = ["environment", "template"];

/**
 * Reports the settings that are not directly under `config`. Pulumi ignores them without a message.
 * @param text the file's source. A top-level key with an anchor holds values for aliases
 */
export function strayFindings(content: unknown, text: string, project: Project): Finding[] {
  const stray = (path: Path): Finding => ({
    path: formatPath(path),
    rule: "setting-ignored",
    severity: "error",
    message: "Pulumi ignores this setting, because it is not directly under `config:`",
    allowed: `${namespace}:NAME, indented once under config:`,
    remedy: "move it there, and merge it with a key of the same name if there is one",
  });
  const nested = (value: unknown, path: Path): Finding[] =>
    Object.entries(typeof value === "object" && value !== null ? value : {}).flatMap(([key, inner]) =>
      key.startsWith(`${namespace}:`) ? stray([...path, key]) : nested(inner, [...path, key]),
    );
  const anchored = [...text.matchAll(/^["']?([^\s"']+?)["']?: +&/gm)].map(([, key]) => key);
  return Object.entries(isMap(content) ? content : {}).flatMap(([key, value]) => {
    if (key === "config")
      return Object.entries(isMap(value) ? value : {})
        .filter(([inner]) => settingOf(inner, project) === undefined)
        .flatMap(([inner, one]) => nested(one, [key, inner]));
    if (key.startsWith(`${namespace}:`)) return stray([key]);
    if (otherConfiguration.includes(key) || anchored.includes(key)) return [];
    if (closest(key.trim(), ["config"]).length > 0 || /^(configuration|settings)$/i.test(key))
      return {
        ...stray([key]),
        message: "Pulumi ignores this key",
        remedy: "write config:, once in the file",
      };
    const [space = "", name = space] = key.split(/[:.]/);
    return isSetting(name) || suggestion(space, [namespace]) ? stray([key]) : nested(value, [key]);
  });
}
