import { callerName, callersOf } from "../flows.js";
import type { Plan } from "../model/plan.js";
import type { Flow, PlannedServer } from "../model/server.js";
import type { PlannedService } from "../model/service.js";
import { byName } from "../names.js";

/** A traffic source: an address, a CIDR network or `any`. */
export interface Source {
  /** A server name as returned by `callerName`, a Docker network on this server, a partner, `operator` or `clients`. */
  readonly name: string;
  readonly network: string;
}

/** One TCP port of a server with its allowed sources. */
export interface Opening {
  readonly port: number;
  /** Service and port name, e.g. `kafka1 client`, or `ssh`. */
  readonly service: string;
  readonly from: readonly Source[];
  /** Set if Docker publishes the port. Other hosts' packets to it are forwarded, so they pass no input rule. */
  readonly published?: true;
}

/** The inbound traffic that one server must allow. */
export interface ServerFirewall {
  readonly stack: string;
  readonly server: string;
  /** Address at which its services are reached. */
  readonly address: string;
  /** The SSH port, used by the operator and probed from other servers by `recover server`. */
  readonly ssh: Opening;
  /** The stack's service ports, in ascending order. */
  readonly services: readonly Opening[];
  /** The subnets of the stack's Docker networks. Other hosts may reach them only through the published ports. */
  readonly subnets: readonly string[];
}

/** External source networks, supplied by the user. An empty list means any address. */
export interface ExternalSources {
  /** Source of SSH connections as seen by the servers. With a jump host, this is the jump host's internal address. */
  readonly operator: readonly string[];
  /** Source of application traffic. */
  readonly clients: readonly string[];
}

/** Returns the firewall of every server, in plan order. */
export function firewallsOf(plan: Plan, outside: ExternalSources): ServerFirewall[] {
  const { stack, servers, flows, bridges = [] } = plan;
  const addresses = new Map(servers.map(({ name, address }) => [name, address]));
  // A spare server in the inventory runs no services, so it opens no connections.
  const serverSource = (name: string): Source[] => {
    const network = addresses.get(name);
    return network === undefined ? [] : [{ name: callerName(name), network }];
  };
  return servers.map((server) => ({
    stack,
    server: server.name,
    address: server.address,
    ssh: sshOf(server, servers, outside.operator),
    services: flows
      .filter(({ to }) => to === server.name)
      .map((flow): Opening => {
        const { port, service, from, clients } = flow;
        const dialled = dialledBy(plan, flow);
        return {
          port,
          service,
          from: [
            ...withClients(from.flatMap(serverSource), clients ? outside.clients : undefined),
            ...(dialled ? [...ownBridges(plan, dialled, flow), ...partnersOf(plan, dialled, flow)] : []),
          ],
          ...(dialled?.bridge ? { published: true } : {}),
        };
      })
      .sort((a, b) => a.port - b.port || byName(a.service, b.service)),
    subnets: bridges.filter((one) => one.server === server.name).map(({ subnet }) => subnet),
  }));
}

/** Adds the application networks, if any, to the sources and sorts them by name. */
function withClients(servers: readonly Source[], networks: readonly string[] | undefined): readonly Source[] {
  return networks === undefined
    ? servers
    : [...networksOf("clients", networks), ...servers].sort((a, b) => byName(a.name, b.name));
}

/** Returns the addresses of the other owners that connect to a port. */
function partnersOf({ partners = [] }: Plan, { name, role }: PlannedService, { service }: Flow): Source[] {
  return partners
    .filter(({ dials }) => dials.some((one) => one.role === role && `${name} ${one.port}` === service))
    .flatMap((partner) => partner.sources.map((network) => ({ name: `partner ${partner.name}`, network })));
}

/** Returns the destination service of a flow. */
function dialledBy({ services }: Plan, { to, service: flow }: Flow): PlannedService | undefined {
  return services.find(
    (service) =>
      service.server === to && service.ports.some(({ name }) => `${service.name} ${name}` === flow),
  );
}

/**
 * Returns the local Docker networks from which a service is reached. Their packets pass the input rules like external
 * traffic, with a source address in that network. A host-network service is reached from its callers' Docker networks.
 * A bridged service is reached from its own network, because the other containers there use its published port.
 */
function ownBridges({ services, bridges = [] }: Plan, dialled: PlannedService, flow: Flow): Source[] {
  const port = dialled.ports.find(({ name }) => `${dialled.name} ${name}` === flow.service);
  const callers: readonly string[] = port ? callersOf(dialled.role, port) : [];
  const dials = (name: string) =>
    dialled.bridge
      ? dialled.bridge.network === name
      : services.some(
          ({ server, role, bridge }) =>
            server === dialled.server &&
            bridge?.network === name &&
            (callers.includes(role) || callers.includes("everyone")),
        );
  return bridges
    .filter(({ server, name }) => server === dialled.server && dials(name))
    .map(({ name, subnet }) => ({ name, network: subnet }));
}

/** Returns the SSH rule. To confirm that a server is lost, `recover server` probes sshd from the servers connected to it. */
function sshOf(
  { name, ssh, dials }: PlannedServer,
  servers: readonly PlannedServer[],
  operator: readonly string[],
): Opening {
  const witnesses = servers
    .filter((other) => other.dials.includes(name) || dials.includes(other.name))
    .map((other): Source => ({ name: callerName(other.name), network: other.address }));
  return { port: ssh.port, service: "ssh", from: [...networksOf("operator", operator), ...witnesses] };
}

function networksOf(name: string, networks: readonly string[]): Source[] {
  return networks.length === 0 ? [{ name, network: "any" }] : networks.map((network) => ({ name, network }));
}

/** Checks whether a port is open to any source. */
export function isOpenToAny({ from }: Opening): boolean {
  return from.some(({ network }) => network === "any");
}

/** Returns the published ports that other hosts may reach, with their sources. The Docker networks have only IPv4. */
export function publishedSources({ services, subnets }: ServerFirewall) {
  return services.flatMap((opening) => {
    const all = isOpenToAny(opening) ? ["0.0.0.0/0"] : opening.from.map(({ network }) => network);
    const networks = [...new Set(all)].filter((one) => !one.includes(":") && !subnets.includes(one));
    return opening.published && networks.length > 0 ? { port: opening.port, networks } : [];
  });
}
