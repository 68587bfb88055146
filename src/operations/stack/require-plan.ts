/** What commands require of a plan. */

import { machinesOnlyVariable } from "../../state/component.js";
import { pendingServers } from "../../topology/plan/machines.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import type { StackRef } from "./stack-ref.js";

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

/** Rejects a stack that runs on a cluster. @param alternative the alternative to suggest @throws UsageError */
export function requireServerTarget(plan: Plan, alternative: string): Plan {
  if (plan.cluster)
    throw new UsageError(
      `stack ${plan.stack} runs on a cluster, but this command supports only servers. ${alternative}`,
    );
  return plan;
}
