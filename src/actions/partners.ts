import type { PartnerCheckSpec } from "../state/deployment.js";
import type { Status } from "../state/status.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { Action } from "./action.js";
import { acceptance } from "./risks.js";

/** Returns the input of the check, or undefined if the stack has no partners. */
export function partnerCheckSpec({ stack, partners }: Plan): PartnerCheckSpec | undefined {
  return partners && { stack, partners: partners.map(({ name }) => name) };
}

/** Keeps the deployed partners' names in a plan whose stack file has none, so that deleting them skips no start check. */
export function withDeployedPartners(plan: Plan, status: Status): Plan {
  const names = status.partnerCheck?.partners ?? [];
  if (plan.partners || names.length === 0) return plan;
  return { ...plan, partners: names.map((name) => ({ name, sources: [], dials: [], endpoints: [] })) };
}

/**
 * Runs first in `pulumi destroy`. It does not probe the network: even a stack whose nodes are not needed holds admin keys,
 * without which the other owners may be unable to remove it.
 */
export const partnerCheck: Action<PartnerCheckSpec> = {
  async run({ stack, partners }, _secrets, _previous, acceptedFor) {
    if (partners.length === 0 || acceptedFor(stack).includes("partner-outage")) return;
    throw new Error(
      [
        `stack ${stack} shares a network with ${partners.join(", ")}, and cannot be destroyed.`,
        "Without its nodes, they may lose their quorum. Without its keys, they may be unable to change the network.",
        'Next: leave the network first; see "Destroy a stack that has partners" in docs/guides/teardown.md.',
        `If it has left, or all owners have agreed, run the command again with ${acceptance(stack, "partner-outage")}`,
      ].join("\n"),
    );
  },
};
