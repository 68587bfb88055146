import { z } from "zod";
import { excessiveCounts } from "./counts.js";
import { clone } from "./errors/assumed.js";
import { valueAt } from "./errors/issues.js";
import { countFindings, type Finding, hasErrors, type Path, renderFindings } from "./findings.js";
import { type ImageLock, readImageLock } from "./image-lock.js";
import { networkCounts, readNetworkFiles } from "./networks.js";
import { parseAll } from "./parse.js";
import type { SettingFile } from "./project-files.js";
import { type ServerSettings, type StackSettings, stackSchema } from "./schema.js";
import { readServers, serverCount } from "./servers.js";
import { formatStackName, stackNameFindings } from "./stack-name.js";

export { readStackFile } from "./stack-file.js";

/** Settings with servers resolved from the stack file or an inventory, and with the lock file. */
export type LoadedSettings = StackSettings & {
  readonly servers: Record<string, ServerSettings>;
  readonly imageLock?: ImageLock;
};

/** A stack configuration after schema validation. */
export interface LoadedStack {
  readonly stack: string;
  /** Do not deploy these if there are errors: the paths in `assumed` hold placeholders. Undefined if parsing failed. */
  readonly settings: LoadedSettings | undefined;
  /** Schema violations. The rules in `src/topology/rules` may add more findings. */
  readonly findings: readonly Finding[];
  /** Paths whose values are not the user's. Rules that read one of them are skipped (`assumed.ts`). */
  readonly assumed: readonly Path[];
  /** The files that hold the values of settings, such as collections files. */
  readonly files?: readonly SettingFile[];
}

/** An invalid configuration. The message lists every finding with its remedy. */
export class ConfigurationError extends Error {
  readonly findings: readonly Finding[];

  constructor(stack: string, findings: readonly Finding[]) {
    super(
      `the configuration of ${formatStackName(stack)} has ${countFindings(findings)}\n\n${renderFindings(findings)}`,
    );
    this.name = "ConfigurationError";
    this.findings = findings;
  }
}

/** @throws ConfigurationError when one of the findings is an error */
export function throwOnErrors(stack: string, findings: readonly Finding[]): void {
  if (hasErrors(findings)) throw new ConfigurationError(stack, findings);
}

const sources = ["servers", "inventory", "cluster"];

// Servers are read separately, because they may be in an inventory.
const ownSchema = stackSchema.extend({
  servers: z
    .unknown()
    .optional()
    .transform(() => undefined),
});

/**
 * Parses the values under `consortium:`. User errors are returned in `findings`, never thrown.
 * @param raw the keys and values of the `consortium` namespace
 * @param where the stack name, and the project directory against which `inventory` is resolved
 */
export function loadStack(
  raw: Readonly<Record<string, unknown>>,
  where: { readonly stack: string; readonly directory: string },
): LoadedStack {
  const own = parseAll(ownSchema, raw);
  const servers = readServers(raw, where.directory);
  const excessive = excessiveCounts([
    serverCount(raw, servers.value),
    ...(own.value ? networkCounts(own.value) : []),
  ]);
  // No file is read and no rule runs, because their time is bounded only below the limits.
  if (excessive.length > 0)
    return { stack: where.stack, settings: undefined, findings: excessive, assumed: [] };
  // An unknown key may be the misspelt source of the servers.
  const excused = own.assumed.some(([key, ...below]) => below.length === 0 && sources.includes(String(key)));
  const serverFindings = servers.findings.filter(({ rule }) => !(excused && rule === "servers-missing"));
  const { lock, findings: ofLock } = readImageLock(own.value?.images.lock, where);
  const files = own.value ? readNetworkFiles(own.value, where.directory) : [];
  const unread = unreadFiles({ files });
  return {
    stack: where.stack,
    settings: own.value && servers.value && { ...own.value, servers: servers.value, imageLock: lock },
    findings: [
      ...stackNameFindings(where.stack),
      ...own.findings,
      ...serverFindings,
      ...ofLock,
      ...unread.flatMap((one) => one.findings),
    ],
    assumed: [...own.assumed, ...servers.assumed, ...unread.map((one) => one.setting)],
    files,
  };
}

/** Returns the files that are missing or malformed. They cause some of the stack's `findings` and `assumed`. */
export function unreadFiles({ files = [] }: Pick<LoadedStack, "files">): SettingFile[] {
  return files.filter(({ findings }) => findings.length > 0);
}

/**
 * Takes the value of each unread file from the last update. Such a file is usually part of a source, whose state must not
 * prevent a backup or a revocation. Never deploy the result.
 * @param deployed the settings of the last update. If there was none, the errors stay
 */
export function withDeployedFiles(loaded: LoadedStack, deployed: unknown): LoadedStack {
  return replaceFiles(loaded, unreadFiles(loaded), deployed);
}

function replaceFiles(loaded: LoadedStack, files: readonly SettingFile[], deployed: unknown): LoadedStack {
  if (files.length === 0 || !loaded.settings || deployed === undefined) return loaded;
  const settings = clone(loaded.settings);
  for (const { setting } of files) {
    const value = valueAt(deployed, setting);
    if (value !== undefined) Object(valueAt(settings, setting.slice(0, -1)))[String(setting.at(-1))] = value;
  }
  return {
    ...loaded,
    settings,
    findings: findingsExceptUnread(loaded),
    assumed: loaded.assumed.filter((path) => files.every(({ setting }) => setting !== path)),
  };
}

/**
 * Returns the stacks to try in order: {@link withDeployedFiles}, and then the same for every file, because a well-formed
 * file can violate a rule.
 */
export function fileFallbacks(loaded: LoadedStack, deployed: unknown): LoadedStack[] {
  const { files = [] } = loaded;
  const unread = unreadFiles(loaded);
  const replaced = files.length > unread.length ? [unread, files] : [unread];
  return replaced.map((some) => replaceFiles(loaded, some, deployed));
}

/** Returns the findings that no unread file causes. */
export function findingsExceptUnread({ findings, files = [] }: LoadedStack): Finding[] {
  return findings.filter((one) => files.every((file) => !file.findings.includes(one)));
}
