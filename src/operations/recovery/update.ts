/** The updates that recoveries run. */

import { observe } from "../../actions/gates/observe.js";
import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { throwOnErrors } from "../../config/load.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import type { StateExport } from "../../state/export.js";
import { limitedTo, versionOf } from "../../state/export.js";
import { entryOf, type UpdateMode, unfinishedIn } from "../../state/journal.js";
import { type Status, statusIn } from "../../state/status.js";
import type { PreviewStep } from "../../state/targets.js";
import { excludedUrns, volumeTargets } from "../../state/targets.js";
import { completedSettings, genesisConflicts, isUpdateUnfinished } from "../../topology/changes/deployed.js";
import { appliedInRecovery, appliedInRotation } from "../../topology/changes/summary/settings.js";
import { isBroken } from "../../topology/health/quorum/health.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { isMonitoringOnly } from "../../topology/plan/monitoring/roles.js";
import { type CommandContext, quorumWithClient } from "../command-context.js";
import { UsageError } from "../errors.js";
import { movedServers } from "../inspect/ssh-addresses.js";
import { commandHooks } from "../networks.js";
import { type OperationPhase, type OperationRequest, type Refusal, Refused } from "../operation.js";
import { pendingSettings, settingsDifferentFrom } from "../stack/local-settings.js";
import { openStack } from "../stack/open.js";
import { undeployedSources } from "../stack/pending-builds.js";
import { attemptPulumi, streamPulumi } from "../stack/pulumi.js";
import { requireMachinesToRecover } from "../stack/require-plan.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";
import { imageRefusals, unreachableServers, withQuorums } from "./prerequisites.js";

/** Refuses a stack file whose update would change more than the recovery needs. */
export function pendingChanges(stackRef: StackRef, plan: Plan, state: StateExport): Refusal[] {
  const lines = undeployedSettings(stackRef, plan, state);
  const message = `the stack file has changes that are not deployed (${lines.join("; ")}). Revert them until the recovery is complete, unless they remove a lost server or correct a failed update`;
  return lines.length > 0 ? [{ message, accept: "pending-changes" }] : [];
}

/**
 * Returns a line for each setting that differs from the state's, unless a recovery must apply it, or the stack file
 * reverts an unfinished update.
 */
export function undeployedSettings(stackRef: StackRef, plan: Plan, state: StateExport): string[] {
  // An update records a phase of a CA rotation before its preflight, and it cannot be reverted then.
  const isRotating = commandHooks.some((hooks) =>
    hooks.inspection
      .rotations(plan, statusIn(state))
      .some(
        ({ phase, command }) => ["trust", "reissue", "complete"].includes(phase) && command === "pulumi up",
      ),
  );
  const ignored = isRotating ? appliedInRotation : appliedInRecovery;
  return isReverted(stackRef, statusIn(state)) ? [] : pendingSettings(stackRef, statusIn(state), ignored);
}

function isReverted(stackRef: StackRef, status: Status): boolean {
  const completed = isUpdateUnfinished(status) ? completedSettings(status) : undefined;
  return (
    completed !== undefined && settingsDifferentFrom(completed, stackRef, appliedInRecovery).length === 0
  );
}

/** The update of a repair. */
export interface RepairUpdate extends StackRef {
  /** What it leaves alone, because other servers are unreachable. */
  readonly omitted?: Pick<UpdateMode, "unreachable" | "held">;
  /** Set if it also starts the members that an unfinished `recover node` has prepared. Returns its mode. */
  readonly withPrepared?: () => Promise<Mode>;
}

type Mode = Omit<UpdateMode, "host" | "pid">;

/**
 * Checks what a repair's update needs, before the repair changes anything. The update is limited to the network's
 * component. While unrelated servers are unreachable, it changes only the quorums of the repaired services.
 * @throws UsageError or Refused if a server, an image or a source is missing
 * @throws ConfigurationError if the update would refuse the stack file
 */
export async function stackToRepair(
  { stackRef: given, observed, context, journal, once, accepted }: OperationRequest<unknown>,
  repaired: readonly PlannedService[],
): Promise<RepairUpdate> {
  const { plan } = context;
  const state = await exportState(observed);
  return once(`update ${versionOf(state)}`, async () => {
    // The update has no preview and follows the destructive step, so a compile error would stop the repair halfway.
    const sources = await undeployedSources(given, state);
    if (sources.length > 0 && !accepted.includes("pending-changes"))
      throw new UsageError(
        `this command runs pulumi up, but the source in ${sources.join(", ")} is missing or not the deployed one; nothing was changed.\n` +
          "Check out the source that serves. To build and deploy this one, pass --accept pending-changes",
      );
    const status = statusIn(state);
    if (accepted.includes("pending-changes") || isReverted(given, status))
      throwOnErrors(given.label, genesisConflicts(plan, status));
    throwOnErrors(given.label, await openStack(observed).refusals());
    const moved = movedServers(plan, status).map(({ name, message }) => ({
      message: `${name}: ${message}`,
      next: `pulumi up --stack ${given.stack}`,
    }));
    // No other update is possible during an operation.
    if (moved.length > 0 && unfinishedIn(status.journal).length === 0) throw new Refused(moved);
    const stackRef = limitedTo(state, given);
    const needed = withQuorums(plan, repaired);
    const servers = plan.servers.filter(({ name }) => needed.some(({ server }) => server === name));
    requireMachinesToRecover(given, { ...plan, servers });
    const unreachable = await unreachableServers(plan, needed);
    const refusals = unreachableRefusals(plan, status, { needed, unreachable });
    if (refusals.length === 0)
      refusals.push(...(await imageRefusals(given, plan, status, { repaired, unreachable })));
    if (refusals.length > 0) throw new Refused(refusals);
    const update: RepairUpdate =
      unreachable.length > 0 ? { ...stackRef, ...omitting(plan, state, needed, unreachable) } : stackRef;
    const rebuild = entryOf<readonly string[]>(journal, "recover node");
    const prepared = plan.services.filter(
      (one) => rebuild?.phase === "waiting" && rebuild.facts.includes(one.name) && !needed.includes(one),
    );
    return prepared.length > 0
      ? { ...update, withPrepared: () => rebuildMode(prepared, update, context) }
      : update;
  });
}

/** Returns why a repair cannot run without these servers. */
export function unreachableRefusals(
  plan: Plan,
  { forgottenServers }: Pick<Status, "forgottenServers">,
  {
    needed,
    unreachable,
  }: { readonly needed: readonly PlannedService[]; readonly unreachable: readonly string[] },
): string[] {
  const remedy =
    "Restore access to it (npx consortium check), or give it up with npx consortium recover server";
  return unreachable.flatMap((server) => {
    const members = needed.filter((one) => one.server === server).map(({ name }) => name);
    if (members.length > 0)
      return `${server} is unreachable, and the repair needs ${members.join(", ")}. ${remedy}`;
    if (forgottenServers.length > 0 && !isMonitoringOnly(plan, server))
      return `${server} is unreachable, and the update after recover server needs every server. ${remedy}`;
    return [];
  });
}

/** Leaves out the monitoring. If nodes are unreachable, also the other quorums and the actions that need them. */
function omitting(
  plan: Plan,
  state: StateExport,
  needed: readonly PlannedService[],
  unreachable: readonly string[],
): Pick<RepairUpdate, "excluded" | "omitted"> {
  const hasNodes = unreachable.some((server) => !isMonitoringOnly(plan, server));
  const quorums = plan.quorums.filter(
    ({ members }) => hasNodes && members.every((one) => !needed.includes(one)),
  );
  const held = quorums.flatMap(({ members }) => members.map(({ name }) => name));
  const services = plan.services.filter(
    ({ server, belongsTo = "" }) => unreachable.includes(server) || held.includes(belongsTo),
  );
  const actions = hasNodes
    ? commandHooks.flatMap((hooks) => hooks.members?.networkWideActions(plan, needed) ?? [])
    : [];
  logWarning(
    `${unreachable.join(", ")} is unreachable, so ${hasNodes ? "only the repaired services are" : "monitoring is not"} updated. When it is back, run pulumi up`,
  );
  const excluded = excludedUrns(state, {
    servers: unreachable,
    components: quorums.map(({ name }) => name),
    names: [...actions, ...services.flatMap(({ name, container }) => [container, `${name}-ready`])],
  });
  return { excluded, omitted: { unreachable, held } };
}

/** Runs `pulumi up`. Call it in a phase that has a mode. */
export function runUpdate(stackRef: StackRef, signal: AbortSignal, ...options: string[]): Promise<void> {
  return streamPulumi({ ...stackRef, signal }, ["up", "--yes", "--skip-preview", ...options]);
}

/** Returns the `update` of a phase. */
export const inMode =
  ({ omitted, withPrepared }: RepairUpdate, scope: UpdateMode["scope"]) =>
  async (): Promise<Mode> =>
    scope === "recovery" && withPrepared ? withPrepared() : { scope, ...omitted };

/** Returns the mode in which members start with empty volumes. The other voters stay as they are, until these can vote. */
export async function rebuildMode(
  members: readonly PlannedService[],
  { omitted }: RepairUpdate,
  context: CommandContext,
): Promise<Mode> {
  const rebuilt = members.map(({ name }) => name);
  const voters = context.plan.quorums
    .filter((planned) => planned.members.some(({ name }) => rebuilt.includes(name)))
    .map(async (planned) => {
      const quorum = quorumWithClient(planned, context);
      const health = await observe(quorum, context.runtime);
      const names = health.rules.afterLoss === "rejoin" ? quorum.members.map(({ name }) => name) : [];
      return names.filter((name) => !rebuilt.includes(name) && !isBroken(quorum, name, health));
    });
  const held = [...(await Promise.all(voters)).flat(), ...(omitted?.held ?? [])];
  return { scope: "recovery", ...omitted, held, rebuilt };
}

/** Returns the phase that prepares the servers, and creates the missing volumes. */
export function volumesPhase(stackRef: RepairUpdate): OperationPhase<"volumes"> {
  return {
    name: "volumes",
    update: inMode(stackRef, "volumes"),
    run: (signal) => createVolumes(stackRef, signal),
  };
}

async function createVolumes(stackRef: StackRef, signal: AbortSignal): Promise<void> {
  logProgress("creating the volumes");
  await streamPulumi({ ...stackRef, signal }, ["refresh", "--yes", "--skip-preview"]);
  const targets = await previewTargets(stackRef, signal);
  if (targets.length === 0) return;
  try {
    await runUpdate(stackRef, signal, ...targets.flatMap((urn) => ["--target", urn]));
  } catch (error) {
    // After it has applied all targets, Pulumi fails if a resource that awaits deletion depends on one, as after an
    // interrupted update. Targeting that resource would also update or delete a node.
    const left = await previewTargets(stackRef, signal).catch(() => targets);
    if (left.length > 0) throw error;
    logProgress("the volumes are ready despite these errors; a later update deletes the replaced resources");
  }
}

async function previewTargets(stackRef: StackRef, signal: AbortSignal): Promise<string[]> {
  const { code, stdout, stderr } = await attemptPulumi(["preview", "--json", "--non-interactive"], {
    ...stackRef,
    signal,
  });
  const { steps = [], diagnostics = [] } = parseJsonFields(stdout) as Preview;
  const errors = diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
  if (code !== 0) throw new Error(`pulumi preview failed\n${errors.join("")}${stderr}`);
  return volumeTargets(steps);
}

/** The parts of `pulumi preview --json` that are read. */
interface Preview {
  readonly steps?: readonly PreviewStep[];
  readonly diagnostics?: readonly Readonly<Record<"severity" | "message", string>>[];
}
