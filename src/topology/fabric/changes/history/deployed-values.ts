/** The deployed values that the planner keeps in place of its defaults. */

import { isRepairing } from "../../../../state/in-progress.js";
import type { Status } from "../../../../state/status.js";
import type { Packages } from "../../../plan/context.js";
import { appliedPlan, workloadName } from "../../../plan/model/plan.js";
import { gatewayLimitVariable } from "../../plan/gateway-limit.js";

/** Returns the planning inputs that hold such values. */
export function deployedValues(status: Status): Packages {
  return { withFabricGatewayLimit: isRepairing(status) ? peersWithoutLimit(status) : [] };
}

/** A failed update has stored its plan, but has not reached every peer. */
function peersWithoutLimit(status: Status): string[] {
  const plan = appliedPlan(status);
  if (!plan) return [];
  return plan.services.flatMap((service) => {
    const { running } = status.settings?.fingerprints?.services[service.name] ?? {};
    const hasLimit =
      running && running.spec === status.workloads.get(workloadName(plan, service))?.spec
        ? `variable ${gatewayLimitVariable}` in running.parts
        : gatewayLimitVariable in service.env;
    return service.role === "peer" && !hasLimit ? service.name : [];
  });
}
