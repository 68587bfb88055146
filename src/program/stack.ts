/** A stack on its way through an update: opened, planned and checked. */

import { isDeepStrictEqual } from "node:util";
import type * as pulumi from "@pulumi/pulumi";
import { acceptedIn } from "../actions/risks.js";
import { planUpdate } from "../artifacts/plan-update.js";
import type { Finding } from "../config/findings.js";
import {
  ConfigurationError,
  findingsExceptUnread,
  type LoadedSettings,
  throwOnErrors,
} from "../config/load.js";
import { withoutSecrets } from "../config/secrets.js";
import { machinesOnlyVariable } from "../state/component.js";
import type { DeploymentRecord } from "../state/deployment.js";
import { StatusError } from "../state/records.js";
import type { AppliedSettings, Digests } from "../state/settings.js";
import type { Status } from "../state/status.js";
import { checkChanges, plannedIdentities } from "../topology/changes/deployed.js";
import { comparableSettings } from "../topology/changes/summary/settings.js";
import type { UpdateConditions } from "../topology/changes/update-conditions.js";
import type { MirrorCa } from "../topology/plan/context.js";
import type { ResolvedImage } from "../topology/plan/images/catalogue.js";
import { type KnownMachines, serversWithoutMachine, withMachines } from "../topology/plan/machines.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { PackageSecrets } from "../topology/plan/package-secrets.js";
import { updateRefusals } from "../topology/rules/updates.js";
import { readMode } from "./journal.js";
import type { Mode } from "./mode.js";
import { readPreviousStatus } from "./previous-state.js";
import { planDigest } from "./revision.js";
import { runError, warnOnce } from "./run-error.js";
import type { RegistryLogin } from "./service/connection.js";
import type { SecretEnv } from "./service/material.js";
import { loadSettings, SettingsError, type SettingsSource } from "./settings-source.js";
import { ignoredConfiguration } from "./stack-file.js";

export interface OpenedStack {
  readonly source: SettingsSource;
  /** The status before this run. */
  readonly previous: Status;
  readonly mode: Mode;
  /** Set if the update creates only the program's machines, for a recovery that needs them. */
  readonly endsAfterMachines: boolean;
}

/** A validated stack, with its plan and resolved images. */
export interface Stack extends OpenedStack, Pick<AppliedSettings<unknown>, "written" | "isInCode"> {
  readonly plan: Plan;
  readonly now: Date;
  /** The settings that it was planned from. */
  readonly loaded: LoadedSettings;
  /** Whether the program creates machines. */
  readonly hasMachines: boolean;
  /** The servers that get them. */
  readonly machineNames?: readonly string[];
  /** The settings as the summary compares them. */
  readonly comparable: unknown;
  /** The same, without secrets. */
  readonly settings: unknown;
  /** Passwords from vendor packages, by their names in the plan. */
  readonly secrets: PackageSecrets;
  readonly images: readonly ResolvedImage[];
  /** The checksums of the sources that the stack builds, by image name. */
  readonly sources: Digests;
  readonly sourceFiles?: Readonly<Record<string, Digests>>;
  /** The deployment record that this run writes to the state. */
  readonly record: DeploymentRecord;
  /** Login for the user's registry. */
  readonly login?: RegistryLogin;
  readonly secretEnv?: SecretEnv;
  /** The user's Alertmanager configuration. Secret. */
  readonly alertmanagerConfig?: string | undefined;
  /** The mirror's CA, if Docker on the servers must be configured to trust it. */
  readonly mirrorCa?: MirrorCa | undefined;
}

/** The machines that the user's program creates. */
interface SuppliedMachines {
  /** Their resources in that program. */
  readonly resources: readonly pulumi.Resource[];
  /** Adds the action that pins a server's machine to its dependencies, so that a destroy deletes the machine last. */
  withActionOf(server: string, others: readonly pulumi.Resource[]): pulumi.Resource[];
}

/** A stack that has passed the checks which precede its resources. */
export interface CheckedStack extends Stack {
  readonly conditions: UpdateConditions;
  readonly machines?: SuppliedMachines;
  /** Set if this update has seen that every channel has the revocations that can be published so far. */
  readonly hasRevocations?: boolean;
}

/** Reads the state, and the two variables with which an operator changes an update. */
export async function openStack(source: SettingsSource): Promise<OpenedStack> {
  const previous = await readPreviousStatus(source.stack);
  const mode = readMode(previous, acceptedIn(source.stack));
  const endsAfterMachines = !mode.operation && process.env[machinesOnlyVariable] === source.stack;
  return { source, previous, mode, endsAfterMachines };
}

/** Rethrows our errors as those that the engine prints without a stack trace. */
export function rethrow(error: unknown): never {
  if (error instanceof StatusError) throw runError(error.message);
  throw error instanceof ConfigurationError ? new SettingsError(error) : error;
}

/**
 * Validates and plans the settings. Also reads and checks the vendor packages and image archives.
 * @param machines what is known of the program's machines. Undefined if every server is in the settings
 * @throws ConfigurationError with all findings
 */
export async function planStack(opened: OpenedStack, machines: KnownMachines | undefined): Promise<Stack> {
  const { source, previous, mode, endsAfterMachines } = opened;
  const { shown, secretEnv, password, isInCode } = source;
  const { plan, settings, written, secrets, images, imageIds, sources, sourceFiles, packages, warnings } =
    await planWithRules(opened, machines);
  warn(warnings);
  const comparable = comparableSettings(written, machines ? withMachines(shown, machines) : shown);
  const identities = plannedIdentities(settings, plan).map(({ id, fixed, traits }) => ({
    id,
    fixed,
    traits,
  }));
  const { credentials } = settings.images;
  return {
    source,
    previous,
    mode,
    endsAfterMachines,
    plan,
    now: new Date(),
    loaded: settings,
    comparable,
    settings: withoutSecrets(comparable),
    written: withoutSecrets(shown),
    isInCode,
    hasMachines: machines !== undefined,
    machineNames: machines ? serversWithoutMachine(shown) : [],
    secretEnv,
    secrets,
    images,
    sources,
    sourceFiles,
    record: { digest: planDigest(plan, images), imageIds, identities },
    mirrorCa: packages.mirrorCa,
    alertmanagerConfig: settings.monitoring?.alertmanagerConfig,
    ...(credentials ? { login: { ...credentials, password: password ?? credentials.password } } : {}),
  };
}

/** Plans the settings, and applies the rules that block only a plain update. @throws ConfigurationError */
async function planWithRules(
  { source, previous, mode, endsAfterMachines }: OpenedStack,
  machines: KnownMachines | undefined,
): ReturnType<typeof planUpdate> {
  const { stack, shown: written, isInCode } = source;
  const origin = isInCode ? { isInCode, refusals: ignoredConfiguration(written) } : source.origin;
  try {
    const planned = await planUpdate(loadSettings(source, machines), process.cwd(), previous);
    if (mode.operation || endsAfterMachines) return planned;
    const refusals = updateRefusals({ ...planned, written, origin, status: previous });
    // An unsupported change comes first. A renamed node, for example, would also count as a removed one.
    if (refusals.length > 0)
      throwOnErrors(stack, checkChanges(planned.settings, planned.plan, previous, new Date()).findings);
    throwOnErrors(stack, refusals);
    return planned;
  } catch (error) {
    if (!(error instanceof ConfigurationError) || mode.operation) throw error;
    // An ignored setting may be the cause of the other errors.
    throw new ConfigurationError(stack, [...new Set([...(origin?.refusals ?? []), ...error.findings])]);
  }
}

/** Checks that the network can have the addresses of these machines. Contacts no server. @throws ConfigurationError */
export async function checkOffline(
  { source, previous, loaded }: Stack,
  machines: KnownMachines,
): Promise<LoadedSettings> {
  const completed = loadSettings(source, machines);
  if (completed.settings && isDeepStrictEqual(addressesIn(completed.settings), addressesIn(loaded))) {
    throwOnErrors(source.stack, findingsExceptUnread(completed));
    return completed.settings;
  }
  const { settings, plan } = await planUpdate(completed, process.cwd(), previous);
  throwOnErrors(source.stack, checkChanges(settings, plan, previous, new Date()).findings);
  return settings;
}

const addressesIn = ({ servers }: LoadedSettings) =>
  Object.values(servers).map(({ address, externalAddress }) => [address, externalAddress]);

/** Logs findings as warnings. */
export function warn(findings: readonly Finding[]): void {
  for (const { path, rule, message, remedy } of findings)
    warnOnce(`${path}: ${message} [${rule}]. ${remedy}`);
}
