import type { Plan } from "../../model/plan.js";
import type { Rule } from "../../rules/rule.js";
import { hasFabric } from "../with-fabric.js";

/** If channels list orderers by name instead of address, every peer has host entries for these names. */
export const ordererNames: Rule<Plan> = {
  id: "orderer-names",
  severity: "error",
  holds: "peers must be able to resolve the orderer names in channel configurations",
  source: "Fabric docs, orderer_deploy.md: peers dial the endpoints in a channel's configuration",
  check(plan, at) {
    if (!hasFabric(plan)) return [];
    const addressOf = new Map(plan.servers.map(({ name, address }) => [name, address]));
    const orderers = plan.services.filter(({ role }) => role === "orderer");
    const dialled = Object.values(plan.networks.fabric.ordering.endpoints).flatMap(({ host }) => {
      const orderer = orderers.find(({ name }) => name === host);
      return orderer ? [{ host, address: addressOf.get(orderer.server) }] : [];
    });
    return plan.services
      .filter(({ role }) => role === "peer")
      .flatMap((peer) =>
        dialled
          .filter(({ host, address }) => peer.hosts[host] !== address)
          .map(({ host, address }) =>
            at(["servers", peer.server], {
              message: `${peer.name} cannot resolve ${host}`,
              found: peer.hosts[host] ?? "no host entry",
              allowed: address ?? "its server's address",
              remedy: "report this as a bug: the planner generated these host entries",
            }),
          ),
      );
  },
};
