/** Finds a stack and its settings. */

import { existsSync, readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { valueAt } from "../../config/errors/issues.js";
import { renderFindings } from "../../config/findings.js";
import { loadStack } from "../../config/load.js";
import { stackFileIn } from "../../config/pulumi/project.js";
import { withoutSecrets } from "../../config/secrets.js";
import { hasNoSettings, readStackFile, type StackFile } from "../../config/stack-file.js";
import { stackOfFile } from "../../config/stack-name.js";
import { scaled } from "../../runtime/limits.js";
import { lastLines } from "../../runtime/process.js";
import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { StatusError } from "../../state/records.js";
import { emptyStatus, type Status, statusIn } from "../../state/status.js";
import { networkTypes } from "../../topology/networks.js";
import { knownMachines, serversWithoutMachine, withMachines } from "../../topology/plan/machines.js";
import { appliedPlan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import { currentProject, findProject, hasOwnProgram, programFolderOf, readSettings } from "./project.js";
import { attemptPulumi } from "./pulumi.js";
import type { StackRef } from "./stack-ref.js";
import { type EarlyExport, exportState, withEarlyExport } from "./state.js";
import type { StateCache } from "./state-cache.js";

/** The options that select a stack. */
interface StackOptions {
  /** Default: the selected stack, which requires Pulumi. */
  readonly stack?: string;
  /** A directory of the project. Default: the working directory. */
  readonly cwd?: string;
  /** Default: `Pulumi.<stack>.yaml`. */
  readonly configFile?: string;
  readonly cache?: StateCache;
}

/** Finds a stack and its file as Pulumi does. @throws UsageError when the project or the stack is not found */
async function locateStack(options: StackOptions): Promise<StackRef> {
  const cwd = resolve(options.cwd ?? ".");
  // A mistyped directory would select the project above it.
  if (!existsSync(cwd))
    throw new UsageError(`--cwd: ${cwd} does not exist; name the directory of Pulumi.yaml`);
  const project = options.cwd ? findProject(cwd) : currentProject();
  const { folder = cwd, stackFolder = cwd } = project ?? {};
  const stack = options.stack ?? (await selectedStack(folder, stackFolder));
  const label = stack.split("/").at(-1) ?? stack;
  const configFile = options.configFile === undefined ? undefined : resolve(options.configFile);
  if (configFile !== undefined && !existsSync(configFile))
    throw new UsageError(`--config-file: ${configFile} does not exist`);
  return {
    stack,
    label,
    folder,
    file: configFile ?? (project ? stackFileIn(project, label) : join(cwd, `Pulumi.${label}.yaml`)),
    ...(configFile !== undefined && { configFile }),
    ...(options.cache && { cache: options.cache }),
    ...(project && hasOwnProgram(project) && { component: true, machines: {} }),
  };
}

/**
 * Resolves a stack for a command that is about the desired settings. Reads no state, so its machines are placeholders.
 * @throws UsageError if the settings are not in the stack file
 */
export async function resolveStackFile(options: StackOptions): Promise<StackRef> {
  const stackRef = await locateStack(options);
  const local = readStackFile(stackRef.file, stackRef.folder);
  const isElsewhere = local.hasEnvironment
    ? lacksSettings(stackRef, local.raw)
    : stackRef.component && hasNoSettings(stackRef.file, local);
  if (isElsewhere)
    throw new UsageError(
      `${stackRef.file} does not have the settings of stack ${stackRef.stack}${local.hasEnvironment ? ", or not all of them, and this command does not open its ESC environment" : ". If they are in another file, pass --config-file"}. To check the settings wherever they are, run: pulumi preview --stack ${stackRef.stack}`,
    );
  return requireFile(stackRef);
}

/**
 * Resolves a stack for a command that is about its network. If the stack file lacks the settings, they are those of the
 * last update. The user's program never runs.
 * @throws UsageError when the project, the stack or its settings are not found
 */
export async function resolveStack(options: StackOptions, early?: EarlyExport): Promise<StackRef> {
  const located = await locateStack(options);
  const isSame = early !== undefined && early.stack === options.stack && early.cwd === options.cwd;
  const stackRef = isSame ? withEarlyExport(located, early) : located;
  const { file, component } = stackRef;
  const local = readStackFile(file, stackRef.folder);
  const isEmpty = hasNoSettings(file, local);
  const hasMachines = component && serversWithoutMachine(local.raw).length > 0;
  const isOnlyShared = !isEmpty && local.shared.length > 0 && Object.keys(local.own).length === 0;
  if (!isEmpty && !local.hasEnvironment && !hasMachines && !isOnlyShared) return stackRef;
  let resolved = stackRef;
  const status = await exportState(stackRef, scaled(20)).then(statusIn, (error: unknown) => {
    const needsState = isEmpty && (component || local.hasEnvironment);
    if (needsState || error instanceof StatusError) throw error;
    const reason = messageOf(error);
    if (isEmpty || reason.includes("no stack named")) return emptyStatus;
    logWarning(`the state cannot be read, so only the stack file is used: ${lastLines(reason, 1)}`);
    resolved = { ...stackRef, isResolvedWithoutState: true };
    return emptyStatus;
  });
  if (component) resolved = { ...resolved, machines: knownMachines(status) };
  const applied = appliedSource(status, local, isEmpty || lacksSettings(stackRef, local.raw));
  if (applied) return { ...resolved, applied, label: appliedPlan(status)?.stack ?? stackRef.label };
  if (isEmpty && component)
    throw new UsageError(
      `stack ${stackRef.stack} has no settings in ${file}, and none from an update. Pass --config-file, or run pulumi up first`,
    );
  return requireFile(resolved);
}

/** Returns the settings of the last update, if the stack file has only some of them or none. */
function appliedSource(status: Status, local: StackFile, isIncomplete: boolean): StackRef["applied"] {
  if (!status.settings) return undefined;
  const { written: raw, isInCode } = status.settings;
  const isPartial = isIncomplete || Object.keys(raw).some((key) => !(key in local.raw));
  // An environment takes precedence over Pulumi.yaml.
  const mayOverride = local.shared.some(
    ({ applies, path }) =>
      applies && !isDeepStrictEqual(valueAt(raw, path), valueAt(withoutSecrets(local.raw), path)),
  );
  if (local.hasEnvironment) return isPartial || mayOverride ? { raw, origin: "ESC environment" } : undefined;
  // The settings of Pulumi.yaml alone may be only a part of those that were deployed.
  const hasOwn = Object.keys(local.shared.length > 0 ? local.own : local.raw).length > 0;
  if (hasOwn || !isPartial) return undefined;
  return { raw, origin: isInCode ? "program" : "another file" };
}

/** Checks whether a value that the schema requires is missing. */
function lacksSettings({ label, folder, machines }: StackRef, raw: StackFile["raw"]): boolean {
  const completed = machines ? withMachines(raw, machines) : raw;
  const { findings, settings } = loadStack(completed, { stack: label, directory: programFolderOf(folder) });
  return (
    findings.some(({ rule }) => /missing$/.test(rule)) || networkTypes.every(({ key }) => !settings?.[key])
  );
}

function requireFile(stackRef: StackRef): StackRef {
  if (existsSync(stackRef.file)) return stackRef;
  const local = readSettings(stackRef);
  if (!hasNoSettings(stackRef.file, local)) return stackRef;
  if (local.refusals.length > 0)
    throw new UsageError(`${stackRef.file} does not exist\n${renderFindings(local.refusals)}`);
  throw new UsageError(`${stackRef.file} does not exist. ${stackChoices(dirname(stackRef.file))}`);
}

function stackChoices(folder: string): string {
  const names = existsSync(folder) ? readdirSync(folder).flatMap((file) => stackOfFile(file) ?? []) : [];
  return names.length > 0
    ? `Pass ${names.map((name) => `--stack ${name}`).join(" or ")}`
    : "Create a stack file: npx consortium init";
}

/** @throws UsageError when no stack is selected or Pulumi fails */
async function selectedStack(folder: string, stackFolder: string): Promise<string> {
  const { code, stdout, stderr } = await attemptPulumi(["stack", "--show-name"], { folder });
  if (code === 0) return stdout.trim();
  const cause = /no stack selected/.test(stderr) ? "" : `\n${lastLines(stderr, 8)}`;
  throw new UsageError(`Pulumi reports no selected stack. ${stackChoices(stackFolder)}${cause}`);
}
