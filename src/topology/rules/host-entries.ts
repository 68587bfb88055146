import type { Plan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { traitsOf } from "../networks.js";
import { groupedBy } from "../services-on.js";
import type { Rule } from "./rule.js";

/**
 * Every service must resolve the names it connects to. Clients reach a broker by its advertised name, not by the
 * bootstrap address.
 */
export const hostEntries: Rule<Plan> = {
  id: "host-entries",
  severity: "error",
  holds: "every service must have a correct host entry for each name that it connects to",
  source: "project rule: clients connect to the names that services advertise",
  check({ services, servers }, at) {
    const addressOf = new Map(servers.map(({ name, address }) => [name, address]));
    const byRole = groupedBy(services, ({ role }) => role);
    const named = new Map(services.map((service) => [service.name, service]));
    const dialledBy = ({ role, hosts }: PlannedService) => {
      const { dials = [] } = traitsOf(role);
      const ofRoles = dials.flatMap((dialled) => byRole.get(dialled) ?? []);
      return [...new Set([...ofRoles, ...Object.keys(hosts).flatMap((name) => named.get(name) ?? [])])];
    };
    return services.flatMap((service) =>
      dialledBy(service)
        .filter(({ name, server }) => service.hosts[name] !== addressOf.get(server))
        .map((dialled) =>
          at(["servers", service.server], {
            message: `${service.name} cannot resolve ${dialled.name}`,
            found: service.hosts[dialled.name] ?? "no host entry",
            allowed: addressOf.get(dialled.server) ?? `the address of ${dialled.server}`,
            remedy: "report this as a bug: the planner generated this value",
          }),
        ),
    );
  },
};
