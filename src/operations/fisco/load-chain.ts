import { rpcOf } from "../../actions/fisco/sealer.js";
import { gateMember, serverOf } from "../../actions/gates/member.js";
import type { NodeRpc } from "../../protocols/fisco/rpc.js";
import type { Runtime } from "../../runtime/runtime.js";
import { pending } from "../../topology/fisco/plan/partners/files.js";
import type { FiscoNode, FiscoPlan } from "../../topology/fisco/plan/types.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";

/** Plans a stack that has a chain. @throws ConfigurationError for an invalid stack file, UsageError without a chain */
export async function loadChain(stackRef: StackRef): Promise<{ plan: Plan; chain: FiscoPlan }> {
  const { plan } = await openStack(stackRef).desired();
  const chain = plan.networks.fisco;
  if (!chain) throw new UsageError(`stack ${stackRef.stack} has no FISCO BCOS chain`);
  if (chain.invitation === pending)
    throw new UsageError(
      `stack ${stackRef.stack} has no nodes yet; import the founder's invitation and run pulumi up`,
    );
  return { plan, chain };
}

/** Returns the sealers and observers. */
export function nodesOf(plan: Plan, nodes: readonly FiscoNode[], runtime: Runtime): VerifiedNode[] {
  return nodes.flatMap(({ name, agency, role }) => {
    const service = plan.services.find((one) => one.name === name);
    if (!service || role === "free") return [];
    const member = gateMember(service, serverOf(plan, service));
    return [{ name, agency, role, rpc: async () => rpcOf(await runtime.to(member), member) }];
  });
}

/** A sealer or observer to query. */
export interface VerifiedNode extends Pick<FiscoNode, "name" | "agency" | "role"> {
  rpc(): Promise<NodeRpc>;
}
