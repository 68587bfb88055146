import { patchVersion } from "../versions.js";
import type { Answers } from "./answers.js";
import type { StarterPlacement } from "./placement.js";

/** Returns the `consortium:fabric` value of a starter stack. */
export function starterFabric({ topology, domain, organizations }: Answers, placement: StarterPlacement) {
  const numbered = (prefix: string, servers: readonly string[]) =>
    Object.fromEntries(servers.map((server, index) => [`${prefix}${index + 1}`, { server, id: index + 1 }]));
  const fromZero = (prefix: string, servers: readonly string[]) =>
    Object.fromEntries(servers.map((server, index) => [`${prefix}${index}`, server]));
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
          anchors: ["peer0"],
        },
      ]),
    ),
    channels: {
      mychannel: {
        organizations: organizations.map(({ name }) => name),
        chaincodes: {
          mycc: {
            version: "1.0",
            sequence: 1,
            policy: `OR(${organizations.map(({ name }) => `'${name}MSP.peer'`).join(",")})`,
            init: { function: "init", args: ["A", "10", "B", "20"] },
            check: { function: "query", args: ["A"] },
          },
        },
      },
    },
  };
}
