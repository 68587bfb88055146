import type { Plan } from "../model/plan.js";
import type { PlannedServer } from "../model/server.js";
import type { Rule } from "./rule.js";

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
