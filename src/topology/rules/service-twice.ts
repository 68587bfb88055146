import type { Path } from "../../config/findings.js";
import type { Plan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { networkTypes } from "../networks.js";
import { type Rule, repeated } from "./rule.js";

/** Generated names can collide: `mycc` on channel `a-b` and `mycc-a` on channel `b` would be one container. */
export const serviceTwice: Rule<Plan> = {
  id: "service-twice",
  severity: "error",
  holds: "generated service names must be unique",
  source: "project rule: the name is used for the container, its volumes and its host entry",
  check({ services }, at) {
    return repeated(services, ({ name }) => name.toLowerCase()).map((group) =>
      at(networkPath(group), {
        message: "two services would have the same name",
        found: group.map(({ name, role, server }) => `${role} ${name} on ${server}`).join(" and "),
        allowed: "a unique name for each service",
        remedy: "rename one of the services, or the setting that its name is generated from",
      }),
    );
  },
};

/** Returns the path of the first network that defines one of these services. */
function networkPath(services: readonly PlannedService[]): Path {
  const owner = networkTypes.find(({ roles }) => services.some(({ role }) => Object.hasOwn(roles, role)));
  return [owner?.key ?? "config"];
}
