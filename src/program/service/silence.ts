import * as pulumi from "@pulumi/pulumi";
import { Silences } from "../../actions/silences.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { monitoringPhase } from "../../topology/plan/monitoring/roles.js";
import { runCheck } from "../action.js";

/**
 * Returns the hooks that silence a replaced service while the program runs. Empty without monitoring.
 * @param replaces checks whether the resource of that name replaces the service
 */
export function silenceHooks(
  plan: Plan,
  replaces: (resource: string, service: PlannedService) => boolean,
): pulumi.ResourceHook[] {
  if (!plan.monitoring) return [];
  const silences = new Silences(plan, (spec) => runCheck({ action: "announce-work", spec }), pulumi.log.warn);
  const announce = async ({ name }: pulumi.ResourceHookArgs) => {
    const service = plan.services.find((one) => one.phase !== monitoringPhase && replaces(name, one));
    if (service) await silences.add("maintenance", service);
  };
  return [new pulumi.ResourceHook("announce-work", announce)];
}
