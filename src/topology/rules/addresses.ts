import { isIP } from "node:net";
import type { LoadedSettings } from "../../config/load.js";
import { type Network, overlaps, parseNetwork } from "../../protocols/formats/ipv4.js";
import { traitsOf } from "../networks.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedService } from "../plan/model/service.js";
import { addressFor } from "../plan/placement/servers.js";
import { groupedBy, servicesOn } from "../plan/services-on.js";
import { type Rule, repeated } from "./rule.js";

/** Endpoints are formatted as `address:port`, where an IPv6 address would need brackets. */
export const addressFamily: Rule<LoadedSettings> = {
  id: "address-family",
  severity: "error",
  holds: "server addresses must be IPv4; IPv6 is not supported",
  source: "project rule: services use `address:port` and are untested with IPv6",
  check({ servers }, at) {
    return Object.entries(servers)
      .filter(([, { address }]) => address.includes(":"))
      .map(([name, { address }]) =>
        at(["servers", name, "address"], {
          message: "services on IPv6 addresses are not supported yet",
          found: address,
          allowed: "an IPv4 address; ssh.host may be IPv6",
          remedy: "assign the server an IPv4 address in the network that it shares with the other servers",
        }),
      );
  },
};

export const addressTwice: Rule<LoadedSettings> = {
  id: "address-twice",
  severity: "error",
  holds: "each server must have a unique address",
  source: "project rule: connections would reach the wrong machine",
  check({ servers }, at) {
    return repeated(Object.entries(servers), ([, { address }]) => address).flatMap(([first, ...others]) =>
      others.map(([name, { address }]) =>
        at(["servers", name, "address"], {
          message: "duplicate server address",
          found: `${address}, also used by ${first?.[0]}`,
          allowed: "a unique address for each server",
          remedy: "correct one of the entries, or merge them into one server",
        }),
      ),
    );
  },
};

/** Loopback, unspecified, link-local and multicast addresses (RFC 6890), which other servers cannot reach. */
const unusable = /^(0\.|127\.|169\.254\.|22[4-9]\.|23\d\.|255\.255\.255\.255$|::1?$|fe[89ab][0-9a-f]:|ff)/i;

export const addressUsable: Rule<LoadedSettings> = {
  id: "address-usable",
  severity: "error",
  holds: "each server address must be a unicast address that other servers can reach",
  source: "RFC 6890: loopback, unspecified, link-local and multicast addresses",
  check({ servers }, at) {
    return Object.entries(servers).flatMap(([name, server]) =>
      (["address", "listenAddress", "externalAddress"] as const).flatMap((key) => {
        const address = server[key] ?? "";
        const isUnusable = isIP(address) ? unusable.test(address) : address === "localhost";
        if (!isUnusable || (key === "listenAddress" && address === "0.0.0.0")) return [];
        return at(["servers", name, key], {
          message: "other servers cannot reach this address",
          found: address,
          allowed: "the server's address in the network that it shares with the other servers",
          remedy: "use the address that `ip -brief address` shows on the server; ssh.host may differ from it",
        });
      }),
    );
  },
};

export const addressNotIp: Rule<Plan> = {
  id: "address-not-ip",
  severity: "error",
  holds: "a server's address must be an IP address if its services cannot be reached by a DNS name",
  source: "project rule: Docker's host entries and the peer lists of some nodes take only IP addresses",
  check({ servers, services }, at) {
    return servers.flatMap(({ name, address }) => {
      if (isIP(address)) return [];
      const needing = servicesOn(services, name).filter(({ role, name: service }) => {
        const { needsIpAddress, packaged } = traitsOf(role);
        const isEntry = services.some(({ hosts }) => hosts[service] === address);
        return needsIpAddress || packaged || isEntry;
      });
      if (needing[0] === undefined) return [];
      return at(["servers", name, "address"], {
        message: `${needing[0].name} can be reached only at an IP address`,
        found: address,
        allowed: "an IPv4 address",
        remedy: `set address to the IP address of ${address}; ssh.host and externalAddress can keep the name`,
      });
    });
  },
};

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
    const hosts = servers
      .flatMap(({ name, address, listenAddress = "0.0.0.0" }) =>
        [address, ...(listenAddress === "0.0.0.0" ? [] : [listenAddress])].map((one) => ({
          name,
          address: one,
        })),
      )
      .map((host) => ({ ...host, network: parseNetwork(host.address) }));
    // Caches the servers that each subnet shadows, because most Docker networks have the same subnet.
    const hiddenBy = new Map<string, typeof hosts>();
    const byServer = groupedBy(bridges, ({ server }) => server);
    return bridges.flatMap((bridge) => {
      const { server, name, subnet } = bridge;
      const subnetFinding = (found: string, allowed: string) =>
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
          subnetFinding(subnet, `an IPv4 network in CIDR notation, /${widest} or larger to fit the services`),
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
          subnetFinding(`server ${one.name} at ${one.address}`, "a subnet that contains no server address"),
        ),
        ...others.map((one) =>
          subnetFinding(`Docker network ${one.name}, ${one.subnet}`, "subnets that do not overlap"),
        ),
      ];
    });
  },
};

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
    const serverOf = new Map(servers.map((server) => [server.name, server]));
    const addressOf = (server: string, caller: PlannedService) =>
      addressFor(
        caller,
        serverOf.get(caller.server),
        serverOf.get(server)?.address ?? `the address of ${server}`,
      );
    const byRole = groupedBy(services, ({ role }) => role);
    const named = new Map(services.map((service) => [service.name, service]));
    const dialledBy = ({ role, hosts }: PlannedService) => {
      const { dials = [] } = traitsOf(role);
      const ofRoles = dials.flatMap((dialled) => byRole.get(dialled) ?? []);
      return [...new Set([...ofRoles, ...Object.keys(hosts).flatMap((name) => named.get(name) ?? [])])];
    };
    return services.flatMap((service) =>
      dialledBy(service)
        .filter(({ name, server }) => service.hosts[name] !== addressOf(server, service))
        .map((dialled) =>
          at(["servers", service.server], {
            message: `${service.name} cannot resolve ${dialled.name}`,
            found: service.hosts[dialled.name] ?? "no host entry",
            allowed: addressOf(dialled.server, service),
            remedy: "report this as a bug: the planner generated this value",
          }),
        ),
    );
  },
};
