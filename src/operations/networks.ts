import type { StateExport } from "../state/export.js";
import { statusIn } from "../state/status.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import type { CommandContext } from "./command-context.js";
import type { CommandHooks, MemberLifecycle, QuorumClients } from "./command-hooks.js";
import { fabricCommandHooks } from "./fabric/command-hooks.js";
import { fiscoCommandHooks } from "./fisco/command-hooks.js";
import type { StackRef } from "./stack/stack-ref.js";
import { wefeCommandHooks } from "./wefe/command-hooks.js";

/** Each network type's hooks for the generic commands. Network-specific commands are listed below. */
export const commandHooks: readonly CommandHooks[] = [
  fabricCommandHooks,
  fiscoCommandHooks,
  wefeCommandHooks,
];

/**
 * Reads from the stack outputs the client certificates that are needed to probe quorum members.
 * @throws UsageError when they are required and cannot be read
 */
export async function readQuorumClients(plan: Plan, stackRef: StackRef): Promise<QuorumClients> {
  const found = await Promise.all(commandHooks.map((hooks) => hooks.inspection.clients?.(plan, stackRef)));
  return Object.assign({}, ...found);
}

/** Returns a command's `watchDiscovery`, which signs with the keys in this stack's state. */
export function discoveryWatcher(
  stackRef: StackRef,
  { plan, runtime }: Pick<CommandContext, "plan" | "runtime">,
) {
  return (member: PlannedService) =>
    Promise.all(discoverersOf(member).map((hooks) => hooks.watchDiscovery(member, plan, stackRef, runtime)));
}

/** Returns the hooks that watch the discovery of a service. */
export function discoverersOf(service: PlannedService): MemberLifecycle[] {
  return commandHooks.flatMap(({ members }) => (members?.isDiscoverable(service) ? members : []));
}

/** Returns why these services would not fully recover from a restart now. */
export function restartObstacles(
  plan: Plan,
  state: StateExport,
  services: readonly PlannedService[],
): string[] {
  return services.flatMap((one) =>
    commandHooks.flatMap((hooks) => hooks.members?.restartObstacle(plan, statusIn(state), one) ?? []),
  );
}
