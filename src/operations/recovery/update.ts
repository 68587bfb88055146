/** The updates that recoveries run. */

import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { throwOnErrors } from "../../config/load.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import type { StateExport } from "../../state/export.js";
import { limitedTo, versionOf } from "../../state/export.js";
import type { UpdateMode } from "../../state/journal.js";
import { statusIn } from "../../state/status.js";
import type { PreviewStep } from "../../state/targets.js";
import { volumeTargets } from "../../state/targets.js";
import { genesisConflicts } from "../../topology/deployed.js";
import type { Plan } from "../../topology/model/plan.js";
import { lostMonitoring } from "../command-context.js";
import { UsageError } from "../errors.js";
import { commandHooks } from "../networks.js";
import type { OperationPhase, OperationRequest, Refusal } from "../operation.js";
import { undeployedSources } from "../stack/pending-builds.js";
import { attemptPulumi, streamPulumi } from "../stack/pulumi.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState, pendingSettings, updateErrors } from "../stack/stack-ref.js";

/** The settings that say how the network is reached, and those that must never be undone. */
const appliedInRecovery = /^(servers|inventory|cluster\.context|backup|\w+\.(revoked|rotatedKeys))$/;
const withCaRotations = new RegExp(`${appliedInRecovery.source}|^\\w+\\.caRotations?$`);

/** Refuses a stack file whose update would change more than the recovery needs. */
export function pendingChanges(stackRef: StackRef, plan: Plan, state: StateExport): Refusal[] {
  // An update records a phase of a CA rotation before its preflight, and it cannot be reverted then.
  const isRotating = commandHooks.some((hooks) =>
    hooks.inspection
      .rotations(plan, statusIn(state))
      .some(
        ({ phase, command }) => ["trust", "reissue", "complete"].includes(phase) && command === "pulumi up",
      ),
  );
  const lines = pendingSettings(stackRef, statusIn(state), isRotating ? withCaRotations : appliedInRecovery);
  const message = `the stack file has changes that are not deployed (${lines.join("; ")}). Revert them until the recovery is complete, unless they remove a lost server or correct a failed update`;
  return lines.length > 0 ? [{ message, accept: "pending-changes" }] : [];
}

/**
 * Returns the stack as a repair updates it: only the network's component, and without an unreachable monitoring server.
 * @throws UsageError if both apply, because Pulumi cannot combine `--target` and `--exclude`
 * @throws ConfigurationError if the update would refuse the stack file
 */
export async function stackToRepair({
  stackRef: given,
  observed,
  context,
  once,
  accepted,
}: OperationRequest<unknown>): Promise<StackRef> {
  const state = await exportState(observed);
  return once(`update ${versionOf(state)}`, async () => {
    // The update has no preview and follows the destructive step, so a compile error would stop the repair halfway.
    const sources = await undeployedSources(given, state);
    if (sources.length > 0 && !accepted.includes("pending-changes"))
      throw new UsageError(
        `this command runs pulumi up, but the source in ${sources.join(", ")} is missing or not the deployed one; nothing was changed.\n` +
          "Check out the source that serves. To build and deploy this one, pass --accept pending-changes",
      );
    if (accepted.includes("pending-changes"))
      throwOnErrors(given.label, genesisConflicts(context.plan, statusIn(state)));
    throwOnErrors(given.label, await updateErrors(given, state));
    const stackRef = limitedTo(state, given);
    const [lost] = await lostMonitoring(context);
    if (!lost) return stackRef;
    if (stackRef.component)
      throw new UsageError(
        `the monitoring server ${lost.server} is unreachable, so nothing was changed. Run npx consortium check. If the server is permanently lost, see docs/guides/monitoring.md`,
      );
    logWarning(`the monitoring server ${lost.server} is unreachable, so monitoring is not updated`);
    return { ...stackRef, lostServer: lost.server };
  });
}

/** Runs `pulumi up`. Call it in a phase that has a mode. */
export function runUpdate(stackRef: StackRef, signal: AbortSignal, ...options: string[]): Promise<void> {
  return streamPulumi({ ...stackRef, signal }, ["up", "--yes", "--skip-preview", ...options]);
}

/** Returns the `update` of a phase. */
export const inMode =
  ({ lostServer }: StackRef, scope: UpdateMode["scope"]) =>
  async () => ({ scope, lostServer });

/** Returns the phase that prepares the servers, and creates the missing volumes. */
export function volumesPhase(stackRef: StackRef): OperationPhase<"volumes"> {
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
