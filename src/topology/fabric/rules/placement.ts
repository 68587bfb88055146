import { PortPlan } from "../../plan/ports.js";
import { type Rule, repeated } from "../../rules/rule.js";
import { placementsOf, type ServiceOnServer } from "../plan/placements.js";
import { rolePorts } from "../plan/roles.js";
import type { FabricStack } from "./stack.js";

const mainPort: Readonly<Record<ServiceOnServer["role"], number>> = {
  zookeeper: rolePorts.zookeeper.client,
  kafka: rolePorts.kafka.client,
  orderer: rolePorts.orderer.grpc,
  peer: rolePorts.peer.grpc,
  "fabric-ca": rolePorts["fabric-ca"].api,
};

/**
 * Services of one role that share a server need explicit ports. The planner allocates ports in name order, so a new
 * service with an earlier name would shift the ports of the existing ones.
 */
export const explicitPortRequired: Rule<FabricStack> = {
  id: "port-unwritten",
  needsServers: true,
  severity: "error",
  holds: "outside the trial tier, services that share a role and a server must have explicit ports",
  source:
    "project rule: adding a service can change automatically assigned ports, which channels and clients store",
  check({ tier, fabric }, at) {
    if (tier === "trial") return [];
    return repeated(placementsOf(fabric), ({ role, server }) => `${role} ${server}`).flatMap((group) => {
      const ports = new PortPlan();
      for (const { server, port } of group) if (port !== undefined) ports.claim(server, port);
      return group
        .filter(({ port }) => port === undefined)
        .map(({ name, server, role, path }) => {
          const free = ports.allocate(server, mainPort[role]);
          return at([...path, "port"], {
            message: `${name} has an automatically assigned port, which can change if you add another ${role} to ${server}`,
            found: "nothing",
            allowed: "an explicit port",
            remedy: `set the port, e.g. { server: ${server}, port: ${free} }; the service's other ports are at fixed offsets from this port`,
          });
        });
    });
  },
};

/** Quorum members must run on separate servers, so that a server failure stops only one of them. */
export const sharedServer: Rule<FabricStack> = {
  id: "shared-server",
  needsServers: true,
  severity: "warning",
  holds: "outside the trial tier, the members of a quorum must run on separate servers",
  source: "project rule: one server failure would stop several quorum members",
  check({ tier, fabric }, at) {
    if (tier === "trial") return [];
    const members = placementsOf(fabric).filter(({ role }) => role !== "peer" && role !== "fabric-ca");
    return members.flatMap(({ role, server, name, path }, index) => {
      const earlier = members.slice(0, index).find((other) => other.role === role && other.server === server);
      if (!earlier) return [];
      return at([...path, "server"], {
        message: `one server failure would stop both ${name} and ${earlier.name}`,
        found: `both on ${server}`,
        allowed: "a separate server for each member",
        remedy: "move one of the two services to another server, or add shared-server to consortium:accept",
      });
    });
  },
};

export const dataDirectoryOnCluster: Rule<FabricStack> = {
  id: "data-directory",
  severity: "error",
  holds: "`dataDirectory` applies only to servers",
  source: "project rule: a pod's data is in a PersistentVolumeClaim",
  check: ({ cluster, fabric }, at) =>
    placementsOf(fabric).flatMap(({ path, dataDirectory }) =>
      cluster && dataDirectory !== undefined
        ? at([...path, "dataDirectory"], {
            message: "a pod cannot use a server's directory",
            found: dataDirectory,
            allowed: "nothing",
            remedy: "remove the key. For more space, raise cluster.disks",
          })
        : [],
    ),
};
