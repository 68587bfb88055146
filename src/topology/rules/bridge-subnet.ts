import { type Network, overlaps, parseNetwork } from "../ipv4.js";
import type { Plan } from "../model/plan.js";
import { groupedBy, servicesOn } from "../services-on.js";
import type { Rule } from "./rule.js";

/**
 * A bridge network shadows its whole subnet: the server can no longer reach other machines in it. Preflight checks the
 * servers' existing routes.
 */
export const bridgeSubnet: Rule<Plan> = {
  id: "bridge-subnet",
  severity: "error",
  holds:
    "each Docker network must have an IPv4 subnet. The subnet must not contain a server address or overlap another Docker network on the same server",
  // WeFe deployment manual, section 7.12.
  source:
    "project rule: a server cannot reach remote addresses that are inside the subnet of a local bridge network",
  check({ bridges = [], servers, services }, at) {
    const hosts = servers.map((host) => ({ ...host, network: parseNetwork(host.address) }));
    // Most Docker networks have the same subnet.
    const hiddenBy = new Map<string, typeof hosts>();
    const byServer = groupedBy(bridges, ({ server }) => server);
    return bridges.flatMap((bridge) => {
      const { server, name, subnet } = bridge;
      const complain = (found: string, allowed: string) =>
        at(["servers", server], {
          message: `Docker network ${name} cannot have subnet ${subnet}`,
          found,
          allowed,
          remedy: "choose another subnet, e.g. 172.30.0.0/16 or an unused part of 10.0.0.0/8",
        });
      const desired = parseNetwork(subnet);
      const members = servicesOn(services, server).filter((one) => one.bridge?.network === name).length;
      // Three more addresses are reserved: network, gateway and broadcast.
      const widest = Math.min(28, 32 - Math.ceil(Math.log2(members + 3)));
      if (!desired || desired.bits > widest)
        return [
          complain(subnet, `an IPv4 network in CIDR notation, /${widest} or larger to fit the services`),
        ];
      const clashes = (network: Network | undefined) => network !== undefined && overlaps(network, desired);
      const hidden = hiddenBy.get(subnet) ?? hosts.filter(({ network }) => clashes(network));
      hiddenBy.set(subnet, hidden);
      const neighbours = byServer.get(server) ?? [];
      const others = neighbours
        .slice(0, neighbours.indexOf(bridge))
        .filter((other) => clashes(parseNetwork(other.subnet)));
      return [
        ...hidden.map((one) =>
          complain(`server ${one.name} at ${one.address}`, "a subnet that contains no server address"),
        ),
        ...others.map((one) =>
          complain(`Docker network ${one.name}, ${one.subnet}`, "subnets that do not overlap"),
        ),
      ];
    });
  },
};
