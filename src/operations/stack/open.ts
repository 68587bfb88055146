import { withDeployedPartners } from "../../actions/partners.js";
import { checkWithPackages } from "../../artifacts/check.js";
import { readImageIds } from "../../artifacts/images/ids.js";
import { planUpdate } from "../../artifacts/plan-update.js";
import { type Finding, hasErrors } from "../../config/findings.js";
import {
  ConfigurationError,
  fileFallbacks,
  findingsExceptUnread,
  type LoadedSettings,
  throwOnErrors,
  unreadFiles,
} from "../../config/load.js";
import { scaled } from "../../runtime/limits.js";
import { logWarning } from "../../runtime/scope.js";
import type { StateExport } from "../../state/export.js";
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
import { channelsOf } from "../../topology/health/availability/channels.js";
import { networkTypes } from "../../topology/networks.js";
import { appliedPlan, type Plan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import { loadWithLogins, pendingSettings, type RawStackConfig } from "./local-settings.js";
import { readSettings } from "./project.js";
import type { StackRef } from "./stack-ref.js";
import { exportState } from "./state.js";

/** A stack's state and plans. Each part is read when it is asked for, and all parts share one export of the state. */
interface OpenStack {
  /** What is deployed, and what has ever been. @throws UsageError if the state cannot be read */
  status(): Promise<Status>;
  /**
   * The plan of the last update, which needs no source and no package. Warns if the stack file differs from it. If
   * the state has no plan or cannot be read, this is the desired one.
   * @throws ConfigurationError if the stack file is invalid, because the SSH logins come from it
   */
  deployed(warn?: (message: string) => void): Promise<Plan>;
  /**
   * The stack file's settings and plan. If the state cannot be read, the stack is planned like a new one.
   * @param edit an in-memory edit that is applied first
   * @throws ConfigurationError with all errors
   */
  desired(edit?: SettingsEdit): Promise<Desired>;
  /** The errors with which `pulumi up` would refuse the desired plan, before it registers a resource. */
  refusals(): Promise<Finding[]>;
}

interface Desired {
  readonly plan: Plan;
  readonly settings: LoadedSettings;
}

type SettingsEdit = (written: RawStackConfig) => RawStackConfig;

/** Returns undefined if the backend is unavailable. */
type OptionalStatus = () => Promise<Status | undefined>;

export function openStack(stackRef: StackRef): OpenStack {
  let state: Promise<StateExport> | undefined;
  const read = (timeoutSeconds?: number) => (state ??= exportState(stackRef, timeoutSeconds));
  const status = () => read().then(statusIn);
  const optionalStatus: OptionalStatus = () =>
    read(scaled(20)).then(statusIn, (error: unknown) => {
      if (error instanceof StatusError) throw error;
      return undefined;
    });
  const desired = (edit: SettingsEdit = (written) => written) => planDesired(stackRef, optionalStatus, edit);
  return {
    status,
    deployed: async (warn = logWarning) =>
      planDeployed(stackRef, (await optionalStatus()) ?? emptyStatus, warn) ?? (await desired()).plan,
    desired,
    refusals: async () => updateRefusals(stackRef, await status()),
  };
}

async function planDesired(
  stackRef: StackRef,
  readStatus: OptionalStatus,
  edit: SettingsEdit,
): Promise<Desired> {
  const { label, file } = stackRef;
  const { raw, findings } = readSettings(stackRef);
  if (Object.keys(raw).length === 0) throwOnErrors(label, findings);
  const { loaded: local, directory } = loadWithLogins(stackRef, edit(raw));
  const { ids, unreadable } = await readImageIds(local, directory);
  const hasBuilds = Object.keys(ids).length + unreadable.length > 0;
  const needsState =
    hasBuilds || networkTypes.some(({ key, history }) => history?.planningInputs && local.settings?.[key]);
  const found = needsState ? await readStatus() : emptyStatus;
  const status = found ?? emptyStatus;
  const history = needsState
    ? { imageIds: hasBuilds ? servingBuilds(ids, status) : {}, ...networkHistory(status) }
    : {};
  let errors: readonly Finding[] | undefined;
  for (const loaded of fileFallbacks(local, status.settings?.settings)) {
    const { valid, findings: all } = await checkWithPackages(
      { ...loaded, findings: [...findings, ...loaded.findings] },
      directory,
      "package",
      history,
    );
    if (valid && !hasErrors(all)) {
      const plan = asDeployed(valid.plan, status);
      return { settings: valid.settings, plan: found ? plan : { ...plan, isPlannedWithoutState: true } };
    }
    errors ??= all;
  }
  throwOnErrors(label, errors ?? []);
  throw new UsageError(`${file}: cannot be planned; run npx consortium validate --stack ${stackRef.stack}`);
}

/** Returns undefined if the desired plan must be used instead, or must report the stack file's errors. */
function planDeployed(stackRef: StackRef, status: Status, warn: (message: string) => void): Plan | undefined {
  const applied = appliedPlan(status);
  if (!applied) return undefined;
  const { raw, findings } = readSettings(stackRef);
  const { loaded } = loadWithLogins(stackRef, raw);
  const { settings } = loaded;
  // Their secrets are masked, so they may not be valid.
  if (stackRef.applied) return asDeployed(withLocalAccess(applied, undefined), status);
  if (!settings || hasErrors([...findings, ...findingsExceptUnread(loaded)])) return undefined;
  for (const file of new Set(unreadFiles(loaded).map((one) => one.file)))
    warn(`${file} is missing or invalid, so pulumi up will fail. For details, run npx consortium validate`);
  // For example, the build that still serves after a failed upgrade.
  const [left] = unplannedWorkloads(applied, status);
  if (left !== undefined) {
    warn(`the last update is unfinished and has not deleted ${left}, so this command uses the stack file`);
    return undefined;
  }
  const edited = pendingSettings(stackRef, status);
  if (edited.length > 0)
    warn(
      `the local settings differ from the deployed ones (${edited[0]}${edited.length > 1 ? `, and ${edited.length - 1} more` : ""}). This command shows what is deployed`,
    );
  return asDeployed(withLocalAccess(applied, settings), status);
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

async function updateRefusals(stackRef: StackRef, previous: Status): Promise<Finding[]> {
  const { loaded, directory } = loadWithLogins(stackRef, readSettings(stackRef).raw);
  const { findings } = await planUpdate(loaded, directory, previous).then(
    ({ settings, plan }) => checkChanges(settings, plan, previous, new Date()),
    (error: unknown) => (error instanceof ConfigurationError ? error : Promise.reject(error)),
  );
  return findings.filter(({ severity }) => severity === "error");
}
