import type { Plan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";

/** The position of a service in the start order, using the gate names shown in previews. */
export interface ServiceGate {
  /** Gates that must pass before it starts, in addition to preflight. */
  readonly after: readonly string[];
  /** The gate that verifies it. */
  readonly proof: string;
  /** The service's quorum. Its members are replaced one at a time, and each must be in sync before the next stops. */
  readonly quorum?: string;
}

/** Returns the gates before and after a service. test/resources compares them with the Pulumi program. */
export function gateOf(plan: Plan, service: PlannedService): ServiceGate {
  const quorum = plan.quorums.find(({ members }) => members.some(({ name }) => name === service.name));
  return {
    after: (service.after ?? []).map((name) => gateNamed(plan, name)),
    proof: service.proof ?? `${service.name}-${quorum ? "in-sync" : "ready"}`,
    ...(quorum ? { quorum: quorum.name } : {}),
  };
}

/** Returns the gate name of a quorum or service. Any other name refers to a network step and is returned unchanged. */
function gateNamed({ quorums, services }: Plan, name: string): string {
  if (quorums.some((quorum) => quorum.name === name)) return `${name}-healthy`;
  return services.some((service) => service.name === name) ? `${name}-ready` : name;
}
