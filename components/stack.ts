import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { checkSigners } from "../src/actions/networks.js";
import { recordLocationOf } from "../src/actions/records/record-store.js";
import { acceptedIn } from "../src/actions/risks.js";
import { refuseUnfinishedDestroy } from "../src/actions/teardown/unfinished.js";
import {
  hasPendingRevocations,
  planUpdate,
  planWithoutArtifacts,
  revocationObstacles,
} from "../src/artifacts/plan-update.js";
import { valueAt } from "../src/config/errors/issues.js";
import { secretPlaceholder } from "../src/config/errors/redact.js";
import { type Finding, hasErrors } from "../src/config/findings.js";
import {
  ConfigurationError,
  findingsExceptUnread,
  type LoadedSettings,
  type LoadedStack,
  loadStack,
  throwOnErrors,
} from "../src/config/load.js";
import { readProject } from "../src/config/pulumi/project.js";
import { withoutSecrets } from "../src/config/secrets.js";
import type { SettingsOrigin } from "../src/config/stack-file.js";
import type { DeploymentRecord } from "../src/state/deployment.js";
import { StatusError } from "../src/state/records.js";
import type { AppliedSettings, Digests } from "../src/state/settings.js";
import { emptyStatus, type Status } from "../src/state/status.js";
import {
  checkChanges,
  completedSettings,
  genesisRefusals,
  plannedIdentities,
} from "../src/topology/changes/deployed.js";
import {
  appliedInRotation,
  changedSettingLines,
  comparableSettings,
  withoutIgnoredChanges,
} from "../src/topology/changes/summary/settings.js";
import type { UpdateConditions } from "../src/topology/changes/update-conditions.js";
import { networkTypes } from "../src/topology/networks.js";
import type { MirrorCa } from "../src/topology/plan/context.js";
import type { ResolvedImage } from "../src/topology/plan/images/catalogue.js";
import {
  droppedMachines,
  type KnownMachines,
  serversWithoutMachine,
  withMachines,
} from "../src/topology/plan/machines.js";
import type { Plan } from "../src/topology/plan/model/plan.js";
import type { PackageSecrets } from "../src/topology/plan/package-secrets.js";
import { updateRefusals } from "../src/topology/rules/updates.js";
import { runCheck } from "./action.js";
import { untrackedRefusal } from "./docker/untracked.js";
import { createsOnlyMachines, currentMode, heldMembers, obeyJournal } from "./journal.js";
import { readPreviousStatus } from "./previous-state.js";
import { checkBeforeChanges, planDigest } from "./revision.js";
import { runError, warnOnce } from "./run-error.js";
import { refuseOldOpenSsh } from "./server/connection.js";
import type { RegistryLogin } from "./server/server.js";
import type { SecretEnv } from "./service/material.js";
import { hideSecretEnv, maskUnwritten } from "./settings.js";
import { configuredValues, ignoredConfiguration, originOf } from "./stack-file.js";

/** A network's settings, from a stack file or from a program. */
export interface SettingsSource {
  /** The prefix of container and volume names. */
  readonly stack: string;
  /** The values under `consortium:`, with placeholders for those in `secretEnv` and for `password`. */
  readonly raw: Readonly<Record<string, unknown>>;
  /** The same, with placeholders for all secrets. */
  readonly shown: Readonly<Record<string, unknown>>;
  readonly secretEnv: SecretEnv;
  /** The registry's password, if it is an Output. */
  readonly password?: pulumi.Input<string> | undefined;
  /** The mistakes that the schema cannot find. */
  readonly findings?: readonly Finding[];
  /** Set if the settings are in no stack file. */
  readonly isInCode?: true | undefined;
  readonly origin?: SettingsOrigin;
}

/** The machines that the user's program creates. */
export interface SuppliedMachines {
  /** Their resources in that program. */
  readonly resources: readonly pulumi.Resource[];
  /** Adds the action that pins a server's machine to its dependencies, so that a destroy deletes the machine last. */
  withActionOf(server: string, others: readonly pulumi.Resource[]): Promise<pulumi.Resource[]>;
  /** Runs between the revocations and the preflight. @throws pulumi.RunError if the update cannot continue */
  beforePreflight(): Promise<void>;
}

/** A validated stack, with its plan and resolved images. */
export interface CheckedStack extends Pick<AppliedSettings<unknown>, "written" | "isInCode"> {
  readonly plan: Plan;
  /** The servers whose machines the program creates. */
  readonly machineNames?: readonly string[];
  readonly machines?: SuppliedMachines;
  /** The settings as the summary compares them, without secrets. */
  readonly settings: unknown;
  /** Passwords from vendor packages, by their names in the plan. */
  readonly secrets: PackageSecrets;
  readonly images: readonly ResolvedImage[];
  /** The checksums of the sources that the stack builds, by image name. */
  readonly sources: Digests;
  readonly sourceFiles?: Readonly<Record<string, Digests>>;
  /** The status before this run. */
  readonly previous: Status;
  /** The deployment record that this run writes to the state. */
  readonly record: DeploymentRecord;
  /** Login for the user's registry. */
  readonly login?: RegistryLogin;
  readonly secretEnv?: SecretEnv;
  /** Ends the update before the preflight. */
  readonly refusal?: Error | undefined;
  readonly conditions: UpdateConditions;
  /** The user's Alertmanager configuration. Secret. */
  readonly alertmanagerConfig?: string | undefined;
  /** The mirror's CA, if Docker on the servers must be configured to trust it. */
  readonly mirrorCa?: MirrorCa | undefined;
}

/** A checked stack with the settings that it was planned from. */
export type PlannedStack = CheckedStack & { readonly loaded: LoadedSettings };

/** Invalid settings. The engine prints the message without a stack trace. */
export class SettingsError extends pulumi.RunError {
  /** All findings, including warnings. */
  readonly findings: readonly Finding[];

  constructor({ message, findings }: ConfigurationError) {
    super(message);
    this.findings = findings;
  }
}

/** Returns the settings of the running program's stack. */
export function stackFileSource(): SettingsSource {
  // The SDK exports this function, but omits it from its type declarations.
  const { isConfigSecret } = pulumi.runtime as unknown as { isConfigSecret(key: string): boolean };
  const secretEnv = new Map<string, pulumi.Input<string>>();
  const shown = configuredValues();
  const origin = originOf(shown);
  const raw = Object.entries(shown).map(([key, value]) => {
    const written = origin.file?.raw[key];
    // The engine decrypts a value of Pulumi.yaml without marking it as a secret.
    const isSecret =
      isConfigSecret(`consortium:${key}`) || JSON.stringify(written ?? "").includes(secretPlaceholder);
    if (!isSecret) return [key, value];
    shown[key] = maskUnwritten(value, written);
    return [key, hideSecretEnv(value, written, [key], secretEnv)];
  });
  return { stack: pulumi.getStack(), raw: Object.fromEntries(raw), shown, secretEnv, origin };
}

/** Parses the settings with these machines. The source's own findings replace those for the same paths. */
function load(
  { stack, raw, findings = [] }: SettingsSource,
  machines: KnownMachines | undefined,
): LoadedStack {
  const loaded = loadStack(machines ? withMachines(raw, machines) : raw, { stack, directory: process.cwd() });
  const known = new Set(findings.map(({ path }) => path));
  return { ...loaded, findings: [...loaded.findings.filter(({ path }) => !known.has(path)), ...findings] };
}

/** Checks that the network can have the addresses of these machines. Contacts no server. @throws SettingsError */
export async function checkOffline(
  source: SettingsSource,
  machines: KnownMachines,
  { previous, loaded }: PlannedStack,
): Promise<LoadedSettings> {
  const completed = load(source, machines);
  try {
    if (completed.settings && isDeepStrictEqual(addressesIn(completed.settings), addressesIn(loaded))) {
      throwOnErrors(source.stack, findingsExceptUnread(completed));
      return completed.settings;
    }
    const { settings, plan } = await planUpdate(completed, process.cwd(), previous);
    throwOnErrors(source.stack, checkChanges(settings, plan, previous, new Date()).findings);
    return settings;
  } catch (error) {
    throw error instanceof ConfigurationError ? new SettingsError(error) : error;
  }
}

const addressesIn = ({ servers }: LoadedSettings) =>
  Object.values(servers).map(({ address, externalAddress }) => [address, externalAddress]);

/** Checks that the engine will find the provider, and the Commands this package. @throws pulumi.RunError */
function requirePackage(): void {
  const folder = pulumi.runtime.getRootDirectory() || ".";
  let manifest: string;
  try {
    manifest = createRequire(resolve("package.json")).resolve("consortium/package.json");
  } catch {
    throw runError(
      `the package "consortium" cannot be resolved from ${process.cwd()}. Install it under that name. In a checkout of consortium, set "name" in package.json back to "consortium"`,
    );
  }
  const project = readProject(folder)?.content;
  if (!project) return;
  const providers = [valueAt(project, ["plugins", "providers"])].flat();
  // pnpm's real path changes with every version, and its link does not.
  const linked = resolve("node_modules/consortium");
  const bin = join(existsSync(linked) ? linked : dirname(manifest), "bin");
  // The engine would try to download a plugin of that name.
  if (!providers.some((one) => Object(one).name === "consortium"))
    throw runError(
      `Pulumi.yaml: plugins.providers lacks the provider of this package. Add:\nplugins:\n  providers:\n    - { name: consortium, path: ${JSON.stringify(relative(folder, bin))} }`,
    );
}

/**
 * Validates and plans the loaded stack. Also reads and checks its vendor packages and image archives.
 * @param machinesIn returns what is known of the program's machines. Default: every server is in the settings
 * @throws SettingsError with all findings; pulumi.RunError if the local OpenSSH client is too old.
 */
export async function checkedStack(
  source: SettingsSource,
  machinesIn?: (previous: Status) => KnownMachines,
): Promise<PlannedStack> {
  const { stack, shown, secretEnv, password, isInCode } = source;
  let previous = emptyStatus;
  try {
    previous = await readPreviousStatus(stack);
    refuseUnfinishedDestroy(previous, pulumi.getStack(), stack);
    if (pulumi.runtime.hasEngine()) requirePackage();
    const unfinished = obeyJournal(stack, previous);
    const machines = machinesIn?.(previous);
    const { planned, refusal = unfinished } = await planOrRevoke(load(source, machines), source, previous);
    const { plan, settings, written, secrets, images, imageIds, sources, sourceFiles, packages, warnings } =
      planned;
    warn(warnings);
    const comparable = comparableSettings(written, machines ? withMachines(shown, machines) : shown);
    if (isInCode) refuseChangesInOperation(stack, comparable, previous);
    if (plan.servers.length > 0) await refuseOldOpenSsh();
    const identities = plannedIdentities(settings, plan);
    const digest = planDigest(plan, images);
    // Check for a stale state first, because findings based on a stale state would be misleading.
    const leased = await checkBeforeChanges(plan, digest, previous);
    if (leased && !hasPendingRevocations(plan, previous)) throw leased;
    const now = new Date();
    const reconciled = checkChanges(settings, plan, previous, now);
    throwOnErrors(stack, reconciled.findings);
    const machineNames = machines ? serversWithoutMachine(shown) : [];
    throwOnErrors(stack, droppedMachines(plan, previous, machineNames));
    // The genesis record refuses these too, but only after the machines have changed.
    if (machines) throwOnErrors(stack, genesisRefusals(reconciled.plan, previous));
    warn(reconciled.findings);
    const { unavailable = [], ...signers } = await requireSigners(reconciled.plan, previous);
    const { credentials } = settings.images;
    return {
      plan: reconciled.plan,
      refusal: refusal ?? leased ?? (await untrackedRefusal(reconciled.plan, previous)),
      ...signers,
      conditions: {
        now,
        scope: currentMode()?.scope ?? "all",
        held: heldMembers(),
        unavailable,
        fileExists: existsSync,
      },
      loaded: settings,
      settings: withoutSecrets(comparable),
      written: withoutSecrets(shown),
      isInCode,
      machineNames,
      secretEnv,
      secrets,
      images,
      sources,
      sourceFiles,
      previous,
      record: {
        digest,
        imageIds,
        identities: identities.map(({ id, fixed, traits }) => ({ id, fixed, traits })),
      },
      mirrorCa: packages.mirrorCa,
      alertmanagerConfig: settings.monitoring?.alertmanagerConfig,
      ...(credentials ? { login: { ...credentials, password: password ?? credentials.password } } : {}),
    };
  } catch (error) {
    if (error instanceof StatusError) throw runError(error.message);
    await nameUnenforcedRevocations(shown, previous);
    throw error instanceof ConfigurationError ? new SettingsError(error) : error;
  }
}

/**
 * Plans the update.
 * @returns also a refusal, if an error in a source, in an image or of an update rule must wait for the revocations
 * @throws ConfigurationError
 */
async function planOrRevoke(loaded: LoadedStack, source: SettingsSource, previous: Status) {
  const { shown: written, isInCode } = source;
  const origin = isInCode ? { isInCode, refusals: ignoredConfiguration(written) } : source.origin;
  try {
    const planned = await planUpdate(loaded, process.cwd(), previous);
    if (!currentMode()) throwOnErrors(loaded.stack, revocationObstacles(planned, previous));
    const isExempt = currentMode() || createsOnlyMachines(loaded.stack);
    const refusals = isExempt ? [] : updateRefusals({ ...planned, written, origin, status: previous });
    // An unsupported change comes first. A renamed node, for example, would also count as a removed one.
    if (refusals.length > 0)
      throwOnErrors(
        loaded.stack,
        checkChanges(planned.settings, planned.plan, previous, new Date()).findings,
      );
    throwOnErrors(loaded.stack, refusals);
    return { planned };
  } catch (thrown) {
    if (!(thrown instanceof ConfigurationError) || currentMode()) throw thrown;
    // An ignored setting may be the cause of the other errors.
    const error = new ConfigurationError(loaded.stack, [
      ...new Set([...(origin?.refusals ?? []), ...thrown.findings]),
    ]);
    const planned = await planWithoutArtifacts(loaded, process.cwd(), previous);
    if (!planned) throw error;
    // The caller reports the errors that also refuse the revocations.
    if (!pulumi.runtime.isDryRun() || hasErrors(revocationObstacles(planned, previous)))
      return { planned, refusal: runError(error.message) };
    error.message += `\n\nA revocation is pending. To publish it despite these errors, and change no service: pulumi up --skip-preview --stack ${loaded.stack}`;
    throw error;
  }
}

/**
 * Checks the external signers, except in a preview.
 * @returns also a plan and a refusal, if the error must wait for revocations that do not need the failed signers
 * @throws ConfigurationError
 */
async function requireSigners(
  plan: Plan,
  previous: Status,
): Promise<Partial<Pick<CheckedStack, "plan" | "refusal"> & Pick<UpdateConditions, "unavailable">>> {
  if (pulumi.runtime.isDryRun()) return {};
  const { findings, unavailable, revoking } = await checkSigners(plan, previous);
  if (revoking)
    return {
      unavailable,
      plan: revoking,
      refusal: runError(new ConfigurationError(plan.stack, findings).message),
    };
  throwOnErrors(plan.stack, findings);
  for (const name of unavailable)
    warnOnce(
      `the signer cannot use the key of ${name}, so that CA renews no certificate. See docs/guides/signer.md#replace-a-lost-key`,
    );
  return { unavailable };
}

/** Precedes the error of an update that has published nothing, because that error does not say that a key still works. */
async function nameUnenforcedRevocations(raw: unknown, previous: Status): Promise<void> {
  const identities = networkTypes.flatMap(
    ({ certificates }) => certificates?.unenforcedRevocations?.(Object(raw), previous) ?? [],
  );
  if (identities.length > 0)
    await pulumi.log.warn(
      `the revocation of ${identities.join(", ")} is not complete, and the error below keeps this update from publishing it. To see where the key still works, run npx consortium status`,
    );
}

/** Records the IDs that this update accepts. An operation that runs an update has recorded its own. */
export async function recordAccepted(plan: Plan): Promise<void> {
  const accepted = acceptedIn(plan.stack);
  if (accepted.length > 0 && !currentMode() && pulumi.runtime.hasEngine() && !pulumi.runtime.isDryRun())
    await runCheck({ action: "record-override", spec: { ...recordLocationOf(plan), accepted } });
}

/** A command cannot read settings that are in a program, so it has checked only the applied ones. */
function refuseChangesInOperation(stack: string, settings: unknown, previous: Status): void {
  if (!currentMode() || acceptedIn(stack).includes("pending-changes")) return;
  const desired = JSON.parse(JSON.stringify(settings));
  const linesFrom = (applied: unknown) =>
    changedSettingLines(applied, withoutIgnoredChanges(applied, desired, appliedInRotation));
  const lines = linesFrom(previous.settings?.settings);
  if (lines.length > 0 && linesFrom(completedSettings(previous)).length > 0)
    throw runError(
      `the program has changes that are not deployed (${lines.join("; ")}). Revert them and run the command again, or pass --accept pending-changes`,
    );
}

/** Logs findings as warnings. */
function warn(findings: readonly Finding[]): void {
  for (const { path, rule, message, remedy } of findings)
    warnOnce(`${path}: ${message} [${rule}]. ${remedy}`);
}
