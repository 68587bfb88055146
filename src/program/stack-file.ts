import { existsSync, readdirSync, realpathSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { secretPlaceholder } from "../config/errors/redact.js";
import type { Finding } from "../config/findings.js";
import { foreignFindings, namespace, namespaceFindings } from "../config/pulumi/keys.js";
import { readProject, stackFileIn } from "../config/pulumi/project.js";
import { stackSchema } from "../config/schema.js";
import { ignoredByCode, readStackFile, type SettingsOrigin } from "../config/stack-file.js";
import { stackOfFile } from "../config/stack-name.js";

type Values = Readonly<Record<string, unknown>>;

/** Returns the project's directory. Without symbolic links, a path from it is the same for every operator. */
export function projectDirectory(): string {
  const root = pulumi.runtime.getRootDirectory();
  return existsSync(root) ? realpathSync(root) : ".";
}

/** Returns the default path of the stack's file. Pulumi does not tell a program which file it has read. */
export function stackFilePath(): string {
  const project = readProject(projectDirectory());
  return project ? stackFileIn(project, pulumi.getStack()) : resolve(`Pulumi.${pulumi.getStack()}.yaml`);
}

/** Returns the current stack's decrypted values under `consortium:`. */
export function configuredValues(): Record<string, unknown> {
  const own = Object.entries(pulumi.runtime.allConfig()).filter(([key]) => key.startsWith(`${namespace}:`));
  return Object.fromEntries(own.map(([key, value]) => [key.slice(namespace.length + 1), parsed(value)]));
}

// The engine passes objects as JSON and strings unchanged.
function parsed(value: string): unknown {
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/**
 * Finds the stack file that Pulumi has read. After `--config-file`, that is the file beside the default one which has the
 * same public values. If there is none, only the project file and the engine's keys can be checked.
 */
export function originOf(values: Values): SettingsOrigin {
  const folder = projectDirectory();
  const usual = stackFilePath();
  const siblings = existsSync(dirname(usual)) ? readdirSync(dirname(usual)).filter(stackOfFile) : [];
  for (const path of new Set([usual, ...siblings.map((name) => join(dirname(usual), name))])) {
    const file = readStackFile(path, folder);
    const isRead = Object.entries(values).every(([key, value]) => matches(file.raw[key], value));
    if (!isRead && !(file.hasEnvironment && path === usual)) continue;
    const misplaced = file.findings.filter(({ rule }) => rule === "namespace");
    const configFile = path === usual ? undefined : relative(folder, path);
    return { file, configFile, refusals: [...misplaced, ...file.refusals] };
  }
  const project = readProject(folder);
  const file = readStackFile(usual, folder);
  const ofKeys = Object.keys(pulumi.runtime.allConfig()).flatMap((key) => [
    ...namespaceFindings(key, project),
    ...foreignFindings(key, project),
  ]);
  return { file, refusals: [...ofKeys, ...file.refusals] };
}

/** Reports the configured settings that a program has not passed to `Consortium.create`. */
export function ignoredConfiguration(passed: Values): Finding[] {
  // In a project of that name, the namespace also holds the program's own keys.
  const isOurs = (key: string) => pulumi.getProject() !== namespace || key in stackSchema.shape;
  return Object.entries(configuredValues())
    .filter(([key, value]) => isOurs(key) && !isPartOf(value, passed[key]))
    .map(([key]) => ignoredByCode(key));
}

const matches = (written: unknown, value: unknown) => isPartOf(value, written) && isPartOf(written, value);

/** Checks whether `whole` has every value of `part`. A placeholder stands for any value. */
function isPartOf(part: unknown, whole: unknown): boolean {
  if (whole === undefined) return false;
  if (part === secretPlaceholder || whole === secretPlaceholder) return true;
  if (typeof part !== "object" || part === null) return String(part) === String(whole);
  return Object.entries(part).every(([key, inner]) => isPartOf(inner, Object(whole)[key]));
}
