import type { Plan } from "../topology/model/plan.js";
import type { CommandHooks, QuorumClients } from "./command-hooks.js";
import { fabricCommandHooks } from "./fabric/command-hooks.js";
import { fiscoCommandHooks } from "./fisco/command-hooks.js";
import type { StackRef } from "./stack/stack-ref.js";

/** Each network type's hooks for the generic commands. Network-specific commands are listed below. */
export const commandHooks: readonly CommandHooks[] = [fabricCommandHooks, fiscoCommandHooks];

/**
 * Reads from the stack outputs the client certificates that are needed to probe quorum members.
 * @throws UsageError when they are required and cannot be read
 */
export async function readQuorumClients(plan: Plan, stackRef: StackRef): Promise<QuorumClients> {
  const found = await Promise.all(commandHooks.map((hooks) => hooks.clients?.(plan, stackRef)));
  return Object.assign({}, ...found);
}
