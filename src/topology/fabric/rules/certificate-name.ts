import type { Plan } from "../../model/plan.js";
import { addressesOf } from "../../placement/addresses.js";
import type { Rule } from "../../rules/rule.js";
import { certificateNames } from "../certificate-names.js";
import { hasFabric, type PlanWithFabric } from "../with-fabric.js";

/**
 * Every advertised endpoint must belong to a node and use a name from that node's certificate.
 */
export const certificateName: Rule<Plan> = {
  id: "certificate-name",
  severity: "error",
  holds: "every orderer and peer endpoint must use a name or address in the node's TLS certificate",
  source: "Fabric release notes 2.0 (Go 1.15): a server is identified only by its subject alternative names",
  check(plan, at) {
    if (!hasFabric(plan)) return [];
    const known = plan.services
      .filter(({ role }) => role === "orderer" || role === "peer")
      .flatMap((node) => {
        const { dnsNames, ipAddresses } = certificateNames(node.name, addressesOf(plan, node.server));
        const ports = node.ports.filter(({ name }) => name === "grpc");
        return ports.flatMap(({ port }) => [...dnsNames, ...ipAddresses].map((name) => `${name}:${port}`));
      });
    return endpointsOf(plan)
      .filter(({ endpoint }) => !known.includes(endpoint))
      .map(({ endpoint, by }) =>
        at(["fabric"], {
          message: `${by} would dial an endpoint that is in no certificate`,
          found: endpoint,
          allowed: "a node's name or its server's address, with its port",
          remedy: "report this as a bug: the planner generated this endpoint",
        }),
      );
  },
};

/** Returns every advertised `name:port` with its recipients. */
function endpointsOf({ services, networks: { fabric } }: PlanWithFabric) {
  const reported = (by: string, text: string | undefined) =>
    (text ?? "")
      .split(" ")
      .filter((endpoint) => endpoint !== "")
      .map((endpoint) => ({ endpoint, by }));
  return [
    ...Object.values(fabric.ordering.endpoints).flatMap(({ host, port }) =>
      reported("clients and peers", `${host}:${port}`),
    ),
    ...fabric.organizations.flatMap(({ name, anchors }) =>
      anchors.flatMap(({ host, port }) =>
        reported(`the other organisations' peers (anchors of ${name})`, `${host}:${port}`),
      ),
    ),
    ...services.flatMap(({ role, name, env }) =>
      role === "peer"
        ? [
            ...reported(name, env.CORE_PEER_GOSSIP_BOOTSTRAP),
            ...reported("other peers", env.CORE_PEER_GOSSIP_EXTERNALENDPOINT),
            ...reported("other peers", env.CORE_PEER_ADDRESS),
          ]
        : [],
    ),
  ];
}
