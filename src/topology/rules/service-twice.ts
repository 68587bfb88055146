import type { Plan } from "../model/plan.js";
import { type Rule, repeated } from "./rule.js";

/** Generated names can collide: `mycc` on channel `a-b` and `mycc-a` on channel `b` would be one container. */
export const serviceTwice: Rule<Plan> = {
  id: "service-twice",
  severity: "error",
  holds: "generated service names are unique",
  source: "own: the name is used for the container, its volumes and its host entry",
  check({ services }, at) {
    return repeated(services, ({ name }) => name.toLowerCase()).map((group) =>
      at(["fabric"], {
        message: "two services would have the same name",
        found: group.map(({ name, role, server }) => `${role} ${name} on ${server}`).join(" and "),
        allowed: "a unique name for each service",
        remedy: "rename one of the services, or its chaincode or channel",
      }),
    );
  },
};
