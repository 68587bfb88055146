import { existsSync, readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { withDeployedPartners } from "../../actions/partners.js";
import { checkWithPackages } from "../../artifacts/check.js";
import { readImageIds } from "../../artifacts/images/ids.js";
import { planUpdate } from "../../artifacts/plan-update.js";
import { valueAt } from "../../config/errors/issues.js";
import { type Finding, hasErrors, renderFindings } from "../../config/findings.js";
import {
  ConfigurationError,
  fileFallbacks,
  findingsExceptUnread,
  type LoadedStack,
  loadStack,
  throwOnErrors,
  unreadFiles,
  withDeployedFiles,
} from "../../config/load.js";
import { stackFileIn } from "../../config/pulumi/project.js";
import { withoutSecrets } from "../../config/secrets.js";
import { hasNoSettings, readStackFile, type StackFile } from "../../config/stack-file.js";
import { stackOfFile } from "../../config/stack-name.js";
import { scaled } from "../../runtime/limits.js";
import { lastLines, type ProcessResult } from "../../runtime/process.js";
import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { resolveSshPathsFrom, useLocalLogins } from "../../runtime/ssh/local.js";
import { machinesOnlyVariable } from "../../state/component.js";
import { outputsOf, type StateExport, versionOf } from "../../state/export.js";
import { requireFormat } from "../../state/format.js";
import { StatusError } from "../../state/records.js";
import { emptyStatus, type Status, statusIn } from "../../state/status.js";
import {
  checkChanges,
  ignoredLedger,
  ignoringLedger,
  networkHistory,
  servingBuilds,
  unplannedWorkloads,
  withLocalAccess,
  withRevokedCertificates,
} from "../../topology/changes/deployed.js";
import {
  changedSettingLines,
  comparableSettings,
  withoutIgnoredChanges,
} from "../../topology/changes/summary/settings.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import { networkTypes } from "../../topology/networks.js";
import {
  knownMachines,
  pendingServers,
  serversWithoutMachine,
  withMachines,
} from "../../topology/plan/machines.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { appliedPlan } from "../../topology/plan/model/plan.js";
import { sshTarget } from "../../topology/plan/plan.js";
import { StateLockedError, UsageError } from "../errors.js";
import {
  currentProject,
  findProject,
  hasOwnProgram,
  programFolderOf,
  readSettings,
  type SettingsSources,
} from "./project.js";
import { attemptPulumi, callBackend, runPulumi } from "./pulumi.js";

/** A stack, its settings and the project directory in which Pulumi runs. */
export interface StackRef extends SettingsSources {
  /** Name for the Pulumi CLI; may include organisation and project. */
  readonly stack: string;
  /** The unqualified stack name, used as a label on containers and volumes. */
  readonly label: string;
  readonly folder: string;
  /** `file`, if the operator has named it. Every update then needs it too. */
  readonly configFile?: string;
  /** Set if the network is a component of the user's own program, whose other resources commands leave alone. */
  readonly component?: true;
  /** The URNs that updates skip, because they need an unreachable server. */
  readonly excluded?: readonly string[];
  /** The state that all reads share; see {@link withSharedState}. */
  readonly state?: Promise<StateExport>;
  /** The export that {@link withSharedState} has started. It fails if the secrets cannot be decrypted. */
  readonly decrypted?: Promise<StateExport>;
}

/** An export that began before the command line was parsed, with the options that it has assumed. */
export interface EarlyExport {
  readonly stack: string | undefined;
  readonly cwd: string | undefined;
  readonly secrets: "encrypted" | "decrypted";
  readonly result: Promise<ProcessResult>;
}

/** Makes an early export the state of all reads. A failed one is repeated, which prompts for a passphrase or reports the cause. */
function withEarlyExport(stackRef: StackRef, { secrets, result }: EarlyExport): StackRef {
  const state = result.then(({ code, stdout }) => {
    if (code === 0) return parseExport(stackRef, stdout);
    return secrets === "decrypted"
      ? exportDecrypted(stackRef, scaled(30))
      : exportState(stackRef, scaled(20));
  });
  // The readers report the failure.
  state.catch(() => {});
  return secrets === "decrypted"
    ? withSharedState({ ...stackRef, decrypted: state })
    : { ...stackRef, state };
}

/** The options that select a stack. */
interface StackOptions {
  /** Default: the selected stack, which requires Pulumi. */
  readonly stack?: string;
  /** A directory of the project. Default: the working directory. */
  readonly cwd?: string;
  /** Default: `Pulumi.<stack>.yaml`. */
  readonly configFile?: string;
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
  const status = await exportState(stackRef, scaled(20)).then(statusIn, (error: unknown) => {
    const needsState = isEmpty && (component || local.hasEnvironment);
    if (needsState || error instanceof StatusError) throw error;
    if (!isEmpty) warnWithoutState(file, messageOf(error));
    return emptyStatus;
  });
  const resolved = component ? { ...stackRef, machines: knownMachines(status) } : stackRef;
  const applied = appliedSource(status, local, isEmpty || lacksSettings(stackRef, local.raw));
  if (applied) return { ...resolved, applied, label: appliedPlan(status)?.stack ?? stackRef.label };
  if (isEmpty && component)
    throw new UsageError(
      `stack ${stackRef.stack} has no settings in ${file}, and none from an update. Pass --config-file, or run pulumi up first`,
    );
  return requireFile(resolved);
}

function warnWithoutState(file: string, reason: string): void {
  if (reason.includes("no stack named")) return;
  plannedWithoutState.add(file);
  logWarning(`the state cannot be read, so only the stack file is used: ${lastLines(reason, 1)}`);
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
function lacksSettings({ label, folder, machines }: StackRef, raw: RawStackConfig): boolean {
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

/** Refuses a plan whose addresses or host keys are placeholders. @throws UsageError */
export function requireMachines(plan: Plan, remedy = "Run pulumi up first"): Plan {
  const names = pendingServers(plan).map(({ name }) => name);
  if (names.length > 0)
    throw new UsageError(`the program has not created the machines of ${names.join(", ")}. ${remedy}`);
  return plan;
}

/** Like {@link requireMachines}, for a recovery. A plain update would start empty nodes on the new machines. */
export function requireMachinesToRecover({ stack }: StackRef, plan: Plan): void {
  requireMachines(
    plan,
    `Create them first: ${machinesOnlyVariable}=${plan.stack} pulumi up --skip-preview --stack ${stack}`,
  );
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

/** The raw `consortium:` values of a stack file. */
export type RawStackConfig = Readonly<Record<string, unknown>>;

/** Loads and plans a stack file. @throws ConfigurationError with all its errors */
export async function loadPlan(stackRef: StackRef): Promise<Plan> {
  return (await loadPlanAndSettings(stackRef)).plan;
}

/** Rejects a stack that runs on a cluster. @param alternative the alternative to suggest @throws UsageError */
export function requireServerTarget(plan: Plan, alternative: string): Plan {
  if (plan.cluster)
    throw new UsageError(
      `stack ${plan.stack} runs on a cluster, but this command supports only servers. ${alternative}`,
    );
  return plan;
}

/**
 * Loads the settings and the plan of a stack file.
 * @param edit an in-memory edit that is applied first
 * @throws ConfigurationError with all errors
 */
export async function loadPlanAndSettings(stackRef: StackRef, edit = (written: RawStackConfig) => written) {
  const { label, file } = stackRef;
  const { raw, findings } = readSettings(stackRef);
  if (Object.keys(raw).length === 0) throwOnErrors(label, findings);
  const { loaded: local, directory } = loadWithLogins(stackRef, edit(raw));
  const { status, ...deployed } = await readDeployed(stackRef, local, directory);
  let errors: readonly Finding[] | undefined;
  for (const loaded of fileFallbacks(local, status.settings?.settings)) {
    const { valid, findings: all } = await checkWithPackages(
      { ...loaded, findings: [...findings, ...loaded.findings] },
      directory,
      "package",
      deployed,
    );
    if (valid && !hasErrors(all)) return { ...valid, plan: asDeployed(valid.plan, status) };
    errors ??= all;
  }
  throwOnErrors(label, errors ?? []);
  throw new UsageError(`${file}: cannot be planned; run npx consortium validate --stack ${stackRef.stack}`);
}

/** Adds what the gates of a command need from the state. */
function asDeployed(plan: Plan, status: Status): Plan {
  return {
    ...ignoringLedger(
      withRevokedCertificates(withDeployedPartners(plan, status), status),
      ignoredLedger(status),
    ),
    deployedChannels: channelsOf(plan, status),
  };
}

/** Returns the errors with which `pulumi up` would stop on this state before it registers a resource. */
export async function updateErrors(stackRef: StackRef, state: StateExport): Promise<Finding[]> {
  const { loaded, directory } = loadWithLogins(stackRef, readSettings(stackRef).raw);
  const previous = statusIn(state);
  const { findings } = await planUpdate(loaded, directory, previous).then(
    ({ settings, plan }) => checkChanges(settings, plan, previous, new Date()),
    (error: unknown) => (error instanceof ConfigurationError ? error : Promise.reject(error)),
  );
  return findings.filter(({ severity }) => severity === "error");
}

/** Loads the settings, and makes all connections use their SSH logins. */
export function loadWithLogins({ label, folder }: StackRef, raw: RawStackConfig) {
  const directory = programFolderOf(folder);
  const loaded = loadStack(raw, { stack: label, directory });
  const { settings } = loaded;
  resolveSshPathsFrom(directory);
  useLocalLogins(
    settings && !hasErrors(findingsExceptUnread(loaded))
      ? Object.keys(settings.servers).map((name) => sshTarget(settings, name))
      : [],
  );
  return { loaded, directory };
}

/**
 * Returns the deployed plan, for a command that inspects the network, and warns if the stack file differs from it. If the
 * state has none or cannot be read, returns the stack file's plan.
 * @throws ConfigurationError if the stack file is invalid, because the SSH logins come from it
 */
export async function loadDeployedPlan(stackRef: StackRef, warn = logWarning): Promise<Plan> {
  const state = exportState(stackRef, scaled(20));
  const status = await state.then(statusIn, (error: unknown) => {
    if (error instanceof StatusError) throw error;
    return emptyStatus;
  });
  const applied = appliedPlan(status);
  const { raw, findings } = readSettings(stackRef);
  const { loaded } = applied ? loadWithLogins(stackRef, raw) : {};
  const settings = loaded?.settings;
  // Their secrets are masked, so they may not be valid.
  if (applied && stackRef.applied) return asDeployed(withLocalAccess(applied, undefined), status);
  if (!applied || !settings || hasErrors([...findings, ...findingsExceptUnread(loaded)]))
    return loadPlan({ ...stackRef, state });
  for (const file of new Set(unreadFiles(loaded).map((one) => one.file)))
    warn(`${file} is missing or invalid, so pulumi up will fail. For details, run npx consortium validate`);
  // For example, the build that still serves after a failed upgrade.
  const [left] = unplannedWorkloads(applied, status);
  if (left !== undefined) {
    warn(`the last update is unfinished and has not deleted ${left}, so this command uses the stack file`);
    return loadPlan({ ...stackRef, state });
  }
  const edited = pendingSettings(stackRef, status);
  if (edited.length > 0)
    warn(
      `the local settings differ from the deployed ones (${edited[0]}${edited.length > 1 ? `, and ${edited.length - 1} more` : ""}). This command shows what is deployed`,
    );
  return asDeployed(withLocalAccess(applied, settings), status);
}

/**
 * Returns a line for each setting of the stack file that differs from that of a state's last update. Omits secrets.
 * @param ignored matches the paths of further settings to omit
 */
export function pendingSettings(stackRef: StackRef, status: Status, ignored?: RegExp): string[] {
  return settingsDifferentFrom(status.settings?.settings, stackRef, ignored);
}

/** Like {@link pendingSettings}, for any stored settings. */
export function settingsDifferentFrom(applied: unknown, stackRef: StackRef, ignored?: RegExp): string[] {
  const { raw } = readSettings(stackRef);
  const { settings } = withDeployedFiles(loadWithLogins(stackRef, raw).loaded, applied);
  if (!applied || !settings) return [];
  const local = JSON.parse(JSON.stringify(comparableSettings(settings, raw)));
  return changedSettingLines(applied, withoutIgnoredChanges(applied, local, ignored));
}

/** The stack files that this command planned like new stacks, because their state could not be read. */
export const plannedWithoutState = new Set<string>();

/** Reads the planning inputs from the state. If the backend is unavailable, the stack is planned like a new one. */
async function readDeployed(stackRef: StackRef, loaded: LoadedStack, directory: string) {
  const { ids, unreadable } = await readImageIds(loaded, directory);
  const hasBuilds = Object.keys(ids).length + unreadable.length > 0;
  if (
    !hasBuilds &&
    !networkTypes.some(({ key, history }) => history?.planningInputs && loaded.settings?.[key])
  )
    return { status: emptyStatus };
  const state = await exportState(stackRef, scaled(20)).catch((error: unknown) => {
    if (error instanceof StatusError) throw error;
    return undefined;
  });
  if (!state) plannedWithoutState.add(stackRef.file);
  const status = state ? statusIn(state) : emptyStatus;
  return {
    status,
    imageIds: hasBuilds ? servingBuilds(ids, status) : {},
    ...networkHistory(status),
  };
}

async function runExport(
  stackRef: StackRef,
  timeoutSeconds: number,
  ...options: string[]
): Promise<StateExport> {
  const args = ["stack", "export", ...options, "--non-interactive"];
  return parseExport(stackRef, await runPulumi(args, { ...stackRef, timeoutSeconds }));
}

function parseExport(stackRef: StackRef, printed: string): StateExport {
  const state = JSON.parse(printed) as StateExport;
  requireFormat(state, `the state of stack ${stackRef.stack}`);
  return state;
}

/** Exports the stack's state with its secrets encrypted. @throws UsageError when it cannot be read */
export async function exportState(stackRef: StackRef, timeoutSeconds = 120): Promise<StateExport> {
  return stackRef.state ?? runExport(stackRef, timeoutSeconds);
}

/** Exports the state with its secrets in plain text, in memory only. @throws UsageError when it cannot be read */
export async function exportDecrypted(stackRef: StackRef, timeoutSeconds = 120): Promise<StateExport> {
  return stackRef.decrypted ?? runExport(stackRef, timeoutSeconds, "--show-secrets");
}

/**
 * Returns a stack whose state and outputs are read with one start of the Pulumi CLI. The state is decrypted if
 * possible, so use it only in commands that neither print nor store it.
 */
export function withSharedState(stackRef: StackRef): StackRef {
  if (stackRef.decrypted && stackRef.state) return stackRef;
  const decrypted = exportDecrypted(stackRef, scaled(30));
  const state = decrypted.catch(() => exportState(stackRef, scaled(20)));
  // The readers report the failure.
  state.catch(() => {});
  return { ...stackRef, state, decrypted };
}

/** Reads a stack output with its secrets decrypted. @throws UsageError when the stack or the output cannot be read */
export async function readOutput<Output>(
  stackRef: StackRef,
  name: string,
  timeoutSeconds = 120,
): Promise<Output> {
  const shared = await stackRef.state?.then((state) => outputsOf(state)[name]).catch(() => undefined);
  if (shared !== undefined) return shared as Output;
  // A component's outputs are not among the stack outputs unless its program exports them.
  const args = stackRef.component ? ["stack", "export"] : ["stack", "output", name, "--json"];
  const done = await callBackend([...args, "--show-secrets"], { ...stackRef, timeoutSeconds });
  const printed = done.code === 0 ? JSON.parse(done.stdout) : undefined;
  const output = printed && stackRef.component ? outputsOf(printed)[name] : printed;
  if (output === undefined)
    throw new UsageError(
      `cannot read the output "${name}" of stack ${stackRef.stack}${done.code === 0 || /does not have output|no stack named/.test(done.stderr) ? "; run pulumi up first" : ""}\n${lastLines(done.stderr, 5)}`,
    );
  return output as Output;
}

/**
 * Reads the stack's state again, and stores the result of `edit` unless that is undefined. No other code writes the
 * state. Pulumi has no conditional write, but the write fails while an update runs. An update that ends between the read
 * and the write then counts as killed. It stores its keys before its revision, so a state without them is refused as stale.
 * @param validated the state that the command's checks and prompt were based on, if the edit depends on them
 * @throws UsageError if the state differs from `validated`, or cannot be written
 */
export async function editState(
  stackRef: StackRef,
  edit: (current: StateExport) => StateExport | undefined,
  validated?: StateExport,
): Promise<void> {
  const current = await runExport(stackRef, 120);
  if (validated && versionOf(validated) !== versionOf(current))
    throw new UsageError(
      "the state has changed since this command started, and was not overwritten. Run the command again",
    );
  const edited = edit(current);
  if (!edited) return;
  const stdin = JSON.stringify(edited);
  const { code, stdout, stderr } = await callBackend(["stack", "import"], { ...stackRef, stdin });
  if (code !== 0 && /currently locked|update is currently in progress/.test(stderr))
    throw new StateLockedError();
  if (code !== 0) throw new UsageError(`the state could not be written and is unchanged\n${stdout}${stderr}`);
}
