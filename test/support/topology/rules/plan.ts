import type { Plan } from "../../../../src/topology/plan/model/plan.js";
import type { PlannedService } from "../../../../src/topology/plan/model/service.js";
import { planNetwork } from "../../../../src/topology/plan/plan.js";
import { settingsWith } from "./stack.js";

/** Returns the plan of the valid stack with one service modified, to simulate a planner bug. */
export function planWith(
  name: string,
  edit: (service: PlannedService) => Partial<PlannedService>,
  changes: Readonly<Record<string, unknown>> = {},
): Plan {
  const plan = planNetwork(settingsWith(changes), { stack: "test" });
  if (!plan.services.some((service) => service.name === name)) throw new Error(`no service ${name}`);
  return {
    ...plan,
    services: plan.services.map((service) =>
      service.name === name ? { ...service, ...edit(service) } : service,
    ),
  };
}
