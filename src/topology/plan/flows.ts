import { rolesThatDial, traitsOf } from "../networks.js";
import type { Caller } from "./model/role-traits.js";
import type { Flow } from "./model/server.js";
import type { PlannedPort, PlannedService } from "./model/service.js";
import { byName } from "./names.js";

/** Returns the roles that connect to a role's port from other servers. */
export function callersOf(
  role: string,
  { name, callers = [] }: Pick<PlannedPort, "name" | "callers">,
): readonly Caller[] {
  const others = rolesThatDial(role, name).map((other) => other.role);
  return [...(traitsOf(role).callers?.[name] ?? []), ...others, ...callers];
}

/** Callers that are not servers of the stack. In output, these names never denote a server. */
const externalCallers: readonly string[] = ["operator", "clients"];

/** Returns a server's name for caller lists. A server named `clients` or `operator` gets the prefix `server `. */
export function callerName(server: string): string {
  return externalCallers.includes(server) ? `server ${server}` : server;
}

/** Returns the connections that each server's firewall must allow, excluding SSH from the operator. */
export function planFlows(services: readonly PlannedService[], servers: readonly string[]): Flow[] {
  const known = new Map<string, Callers>();
  return services.flatMap((service) =>
    service.ports
      .filter((port) => port.exposure !== "loopback")
      .map((port): Flow => {
        const key = `${service.role} ${port.name} ${port.callers}`;
        const callers = known.get(key) ?? callersIn(services, servers, service.role, port);
        known.set(key, callers);
        return {
          to: service.server,
          from: [...callers.servers, ...(port.callingServers ?? [])].filter(
            (name) => name !== service.server,
          ),
          ...(callers.clients ? { clients: true } : {}),
          port: port.port,
          service: `${service.name} ${port.name}`,
        };
      }),
  );
}

/** A flow in machine-readable output. The caller `clients` means applications. */
export type FlowOutput = Omit<Flow, "clients">;

/** Converts flows to the stack output format. */
export function flowsOutput(flows: readonly Flow[]): FlowOutput[] {
  return flows.map(({ to, from, clients, port, service }) => ({
    to,
    from: [...(clients ? ["clients"] : []), ...from.map(callerName)].sort(byName),
    port,
    service,
  }));
}

/** The callers of a role's port in one stack. The servers are sorted. */
interface Callers {
  readonly servers: readonly string[];
  readonly clients: boolean;
}

function callersIn(
  services: readonly PlannedService[],
  servers: readonly string[],
  role: string,
  port: PlannedPort,
): Callers {
  const callers = callersOf(role, port);
  const dialling = services
    .filter((service) => callers.includes(service.role) && mayDial(service, role, port.name))
    .map(({ server }) => server);
  const names = callers.includes("everyone") ? [...servers, ...dialling] : dialling;
  return { servers: [...new Set(names)].sort(byName), clients: callers.includes("clients") };
}

/** Checks whether a caller connects to a port. A caller from another network type must have a host entry for it. */
function mayDial(caller: PlannedService, role: string, port: string): boolean {
  const as = rolesThatDial(role, port).find((one) => one.role === caller.role);
  return as === undefined || Object.hasOwn(caller.hosts, as.host);
}
