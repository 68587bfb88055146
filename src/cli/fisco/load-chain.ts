import { pending } from "../../topology/fisco/partners/files.js";
import type { FiscoPlan } from "../../topology/fisco/types.js";
import type { Plan } from "../../topology/model/plan.js";
import { UsageError } from "../cli-command.js";
import { loadPlan, type StackRef } from "../operations/stack-ref.js";

/** Plans a stack that has a chain. @throws ConfigurationError for an invalid stack file, UsageError without a chain */
export async function loadChain(stackRef: StackRef): Promise<{ plan: Plan; chain: FiscoPlan }> {
  const plan = await loadPlan(stackRef);
  const chain = plan.networks.fisco;
  if (!chain) throw new UsageError(`stack ${stackRef.stack} has no FISCO BCOS chain`);
  if (chain.invitation === pending)
    throw new UsageError(
      `stack ${stackRef.stack} has no nodes yet; import the founder's invitation and run pulumi up`,
    );
  return { plan, chain };
}
