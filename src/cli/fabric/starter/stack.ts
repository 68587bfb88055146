import { rolePorts } from "../../../topology/fabric/plan/roles.js";
import { patchVersion } from "../../../topology/fabric/plan/versions.js";
import type { Answers } from "./answers.js";
import type { StarterPlacement } from "./placement.js";

/** A node as it is written in the stack file. */
export interface StarterNode {
  readonly server: string;
  readonly port?: number;
  readonly id?: number;
}

/** Returns the `consortium:fabric` value of a starter stack. */
export function starterFabric(
  { tier, topology, domain, organizations }: Answers,
  placement: StarterPlacement,
) {
  const all = {
    zookeeper: { servers: placement.zookeeper, port: rolePorts.zookeeper.client },
    kafka: { servers: placement.kafka, port: rolePorts.kafka.client },
    orderer: { servers: placement.orderers, port: rolePorts.orderer.grpc },
    peer: { servers: Object.values(placement.peers).flat(), port: rolePorts.peer.grpc },
  };
  const placed: string[] = [];
  /** Outside the trial tier, nodes that share a role and a server need explicit ports (rule `port-unwritten`). */
  const node = (role: keyof typeof all, server: string): StarterNode => {
    const earlier = placed.filter((one) => one === `${role} ${server}`).length;
    placed.push(`${role} ${server}`);
    const shared = all[role].servers.filter((one) => one === server).length > 1;
    // Steps of 10 also keep the nodes' other ports apart, which are at fixed offsets.
    return shared && tier !== "trial" ? { server, port: all[role].port + 10 * earlier } : { server };
  };
  const numbered = (role: "zookeeper" | "kafka", servers: readonly string[]) =>
    Object.fromEntries(
      servers.map((server, index) => [`${role}${index + 1}`, { ...node(role, server), id: index + 1 }]),
    );
  const fromZero = (role: "orderer" | "peer", servers: readonly string[]) =>
    Object.fromEntries(servers.map((server, index) => [`${role}${index}`, node(role, server)]));
  const service = {
    organization: { name: "OrdererOrg", mspId: "OrdererMSP", domain },
    orderers: fromZero("orderer", placement.orderers),
    // Fabric docs: performance.md recommends 500 transactions and 2 MB, and kafka.rst at most 1 MiB.
    batch: { maxMessageCount: 500, preferredMaxBytes: topology === "raft" ? "2MiB" : "1MiB" },
  };
  return {
    version: patchVersion("2.5"),
    ordering:
      topology === "raft"
        ? { type: "etcdraft" as const, ...service }
        : {
            type: "kafka" as const,
            ...service,
            zookeeper: numbered("zookeeper", placement.zookeeper),
            kafka: numbered("kafka", placement.kafka),
          },
    organizations: Object.fromEntries(
      organizations.map((organization) => [
        organization.name,
        {
          domain: organization.domain,
          peers: fromZero("peer", placement.peers[organization.name] ?? []),
        },
      ]),
    ),
    channels: {
      mychannel: {
        organizations: organizations.map(({ name }) => name),
      },
    },
  };
}
