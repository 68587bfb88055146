import { traitsOf } from "../networks.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedServer } from "../plan/model/server.js";
import type { PlannedPort, PlannedService } from "../plan/model/service.js";
import { placementOf } from "../plan/placement/addresses.js";
import { groupedBy } from "../plan/services-on.js";
import { type Rule, repeated } from "./rule.js";

/** Every port binds to one address: the server's, or loopback if no other server needs to reach it. */
export const portExposure: Rule<Plan> = {
  id: "port-exposure",
  severity: "error",
  holds:
    "ports must be in the range 1 to 65535. Admin, operations, smart contract, state database and JSON-RPC ports must bind to loopback. Ports of a vendor package bind to the gateway of their Docker network, or to all addresses if they are public. All other ports must bind to the server's address",
  // Fabric docs, couchdb_as_state_database.rst (do not publish 5984) and operations_service.rst.
  source: "project rule: the ports restricted to loopback give access to administration APIs or data",
  check({ services, servers }, at) {
    const addressOf = new Map(servers.map(({ name, address }) => [name, address]));
    return services.flatMap((service) =>
      service.ports.flatMap((port) => {
        const allowed = allowedAt(service, port, addressOf.get(service.server));
        if (allowed === undefined) return [];
        return at(["servers", service.server], {
          message: `a port of ${service.name} has an invalid binding`,
          found: `${port.name} at ${port.address}:${port.port}`,
          allowed,
          remedy:
            port.port > 65535
              ? "run fewer services of this role on the server, or set their ports explicitly"
              : "report this as a bug: the planner generated this value",
        });
      }),
    );
  },
};

function allowedAt(
  { role, bridge }: PlannedService,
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
  if (exposure === "bridge" && bridge && published) return undefined;
  return address === own ? undefined : `the server's own address ${own ?? ""}`;
}

/** Ports of the Docker API, if it is exposed over TCP. */
const dockerPorts: readonly number[] = [2375, 2376];

/** A service on the SSH port could lock users out of the server. */
export const portOwn: Rule<Plan> = {
  id: "port-own",
  severity: "error",
  holds: "a service must not use the SSH or Docker API port of its server",
  source: "project rule; IANA: docker 2375, docker-s 2376",
  check({ services, servers }, at) {
    const serverOf = new Map(servers.map((server) => [server.name, server]));
    return services.flatMap((service) => {
      const server = serverOf.get(service.server);
      const taken = server ? ownPorts(server) : dockerPorts;
      return service.ports
        .filter(({ port }) => taken.includes(port))
        .map(({ name, port }) =>
          at(["servers", service.server], {
            message: `${service.name} (${name}) uses a port reserved for SSH or Docker`,
            found: String(port),
            allowed: `any port except ${taken.join(", ")}`,
            remedy: "set a different `port`, or omit it to use the next free port",
          }),
        );
    });
  },
};

/** Returns the reserved ports. Behind port forwarding, the configured SSH port is not the one that sshd listens on. */
function ownPorts({ address, ssh }: PlannedServer): readonly number[] {
  return [ssh.host === address ? ssh.port : 22, ...dockerPorts];
}

interface Claim {
  readonly service: PlannedService;
  readonly port: PlannedPort;
}

/** Allocated ports never collide, but explicit ports may. */
export const portTwice: Rule<Plan> = {
  id: "port-twice",
  severity: "error",
  holds: "services on the same server must not use the same port",
  source: "project rule",
  check(plan, at) {
    const { locate } = placementOf(plan);
    const claims = plan.services.flatMap((service) =>
      service.ports.map((port): Claim => ({ service, port })),
    );
    const collisions = repeated(claims, ({ service, port }) => `${service.server} ${port.port}`).flatMap(
      colliding,
    );
    return [...groupedBy(collisions, settingOf).values()].map(([group = [], ...alike]) => {
      const [first] = group;
      const others = alike.flatMap(([claim]) => claim?.service.server ?? []);
      const { path, subject } = locate(first?.service.server ?? "");
      return at(path, {
        message: `a port of ${subject} is claimed twice`,
        found: `${first?.port.address}:${first?.port.port} by ${group
          .map(({ service, port }) => `${service.name} (${port.name})`)
          .join(" and ")}${others.length > 0 ? `; the same conflict exists on ${others.join(", ")}` : ""}`,
        allowed: "one service per port",
        remedy: "set a different `port` for one of the services, or remove the explicit port",
      });
    });
  },
};

/**
 * Returns a key that groups collisions with the same cause. For example, a chaincode uses the same port on the server
 * of each of its peers, so one setting can cause a collision on several servers.
 */
function settingOf(group: readonly Claim[]): string {
  const beside = group.every(({ service }) => service.belongsTo !== undefined);
  const same = group.map(({ service, port }) => `${service.role} ${service.image} ${port.port}`);
  return beside ? same.join() : group.map(({ service }) => service.name).join();
}

/** Returns the claims of one port that collide: on the same address, or with a claim on all addresses. */
function colliding(claims: readonly Claim[]): Claim[][] {
  // The other service may have the listen address 0.0.0.0, which includes a bridge's gateway.
  const everywhere = claims.some(({ port }) => port.address === "0.0.0.0" || port.exposure === "bridge");
  return repeated(claims, ({ port: { address } }) =>
    everywhere && !address.includes(":") ? "0.0.0.0" : address,
  );
}
