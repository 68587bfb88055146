import type { Plan } from "../model/plan.js";
import type { PlannedPort, PlannedService } from "../model/service.js";
import { traitsOf } from "../networks.js";
import type { Rule } from "./rule.js";

/** Every port binds to one address: the server's, or loopback if no other server needs to reach it. */
export const portExposure: Rule<Plan> = {
  id: "port-exposure",
  severity: "error",
  holds:
    "ports must be in the range 1 to 65535. Admin, operations, smart contract, state database and JSON-RPC ports must bind to loopback. Public ports of a vendor package may bind to all addresses. All other ports must bind to the server's address",
  // Fabric docs, couchdb_as_state_database.rst (do not publish 5984) and operations_service.rst.
  source: "project rule: the ports restricted to loopback give access to administration APIs or data",
  check({ services, servers }, at) {
    const addressOf = new Map(servers.map(({ name, address }) => [name, address]));
    return services.flatMap((service) =>
      service.ports
        .map((port) => ({ port, allowed: allowedAt(service, port, addressOf.get(service.server)) }))
        .flatMap(({ port, allowed }) => {
          if (allowed === undefined) return [];
          return [
            at(["servers", service.server], {
              message: `a port of ${service.name} has an invalid binding`,
              found: `${port.name} at ${port.address}:${port.port}`,
              allowed,
              remedy:
                port.port > 65535
                  ? "run fewer services of this role on the server, or set their ports explicitly"
                  : "report this as a bug: the planner generated this value",
            }),
          ];
        }),
    );
  },
};

function allowedAt(
  { role }: PlannedService,
  { name, address, port, exposure }: PlannedPort,
  own: string | undefined,
): string | undefined {
  if (port < 1 || port > 65535) return "a port from 1 to 65535";
  const loopback = /^127\.(\d+)\.(\d+)\.(\d+)$/
    .exec(address)
    ?.slice(1)
    .every((part) => Number(part) < 256);
  const { hostOnly, published } = traitsOf(role);
  if (hostOnly?.includes(name)) return loopback ? undefined : "a loopback address";
  // Only a role with `published: "anywhere"` may listen on all addresses. No role that holds data has it.
  if (exposure === "public")
    return address === "0.0.0.0" && published === "anywhere"
      ? undefined
      : `the server's own address ${own ?? ""}`;
  if (exposure === "loopback" && loopback && published) return undefined;
  return address === own ? undefined : `the server's own address ${own ?? ""}`;
}
