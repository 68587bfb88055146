import * as fc from "fast-check";
import type { StackInput } from "../../../src/config/schema.js";
import type { ReferenceStack } from "./stack.js";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIExampleExampleExampleExampleExampleExampleE";

/** Returns large servers named s0, s1, and so on. */
function serversNamed(count: number): NonNullable<StackInput["servers"]> {
  return Object.fromEntries(
    Array.from({ length: count }, (_, index) => [
      `s${index}`,
      { address: `10.0.1.${index + 1}`, hostKey, cpus: 64, memory: "1TiB", disk: "64TiB" },
    ]),
  );
}

/** Generates `count` names with a prefix, each on one of the servers. */
function placed(kind: string, count: fc.Arbitrary<number>, server: fc.Arbitrary<string>) {
  return count.chain((many) =>
    fc
      .array(server, { minLength: many, maxLength: many })
      .map((servers): [string, string][] => servers.map((name, index) => [`${kind}${index}`, name])),
  );
}

/** Returns cluster members with sequential IDs and optional explicit ports. */
function numbered(entries: readonly [string, string][], ports: readonly (number | undefined)[]) {
  return Object.fromEntries(
    entries.map(([name, server], index) => {
      const port = ports[index];
      return [name, { server, id: index + 1, ...(port === undefined ? {} : { port }) }];
    }),
  );
}

/** Generates explicit ports. Some are default ports of other roles, so those roles must be given other ports. */
const ownPorts = fc.shuffledSubarray(
  [9092, 10_092, 2181, 2888, 7050, 7051, 7052, 8443, 9443, 5984, 20_100, 20_101],
  {
    minLength: 7,
  },
);

const organization = (domain: string, server: fc.Arbitrary<string>) =>
  fc.record({
    domain: fc.constant(domain),
    peers: placed("peer", fc.integer({ min: 1, max: 4 }), server).map((entries) =>
      Object.fromEntries(entries),
    ),
    anchors: fc.constantFrom<(string[] | undefined)[]>(undefined, [], ["peer0"]),
    stateDatabase: fc.constantFrom("goleveldb" as const, "couchdb" as const),
  });

/**
 * Stacks that satisfy all rules about placement: 3 to 7 ZooKeeper servers, 4 to 7 brokers, 1 to 5 orderers, two
 * organisations of up to 4 peers and a chaincode, on 1 to 8 servers with any number of services each.
 */
export const stacks: fc.Arbitrary<ReferenceStack> = fc.integer({ min: 1, max: 8 }).chain((count) => {
  const server = fc.integer({ min: 0, max: count - 1 }).map((index) => `s${index}`);
  return fc
    .record({
      tier: fc.constantFrom("trial" as const, "economy" as const, "production" as const),
      zookeeper: placed("zookeeper", fc.constantFrom(3, 5, 7), server),
      kafka: placed("kafka", fc.integer({ min: 4, max: 7 }), server),
      orderers: placed("orderer", fc.integer({ min: 1, max: 5 }), server),
      Org1: organization("org1.example.com", server),
      Org2: organization("org2.example.com", server),
      ports: fc.option(ownPorts, { nil: [] }),
      registry: fc.option(server, { nil: undefined }),
    })
    .map(({ tier, zookeeper, kafka, orderers, Org1, Org2, ports, registry }): ReferenceStack => {
      const fabric: ReferenceStack["fabric"] = {
        version: "2.5",
        ordering: {
          type: "kafka",
          organization: { domain: "example.com" },
          zookeeper: numbered(zookeeper, []),
          kafka: numbered(kafka, ports),
          orderers: Object.fromEntries(orderers),
        },
        organizations: { Org1, Org2 },
        channels: {
          mychannel: {
            organizations: ["Org1", "Org2"],
            chaincodes: {
              mycc: { image: "mycc", version: "1.0", policy: "OR('Org1MSP.peer','Org2MSP.peer')" },
            },
          },
        },
      };
      return {
        tier,
        servers: serversNamed(count),
        images: { archives: "images", ...(registry === undefined ? {} : { registry: { server: registry } }) },
        fabric,
      };
    });
});

/** Returns the value with the keys of every map shuffled by the seed. */
export function shuffled<T>(value: T, seed: number): T {
  if (Array.isArray(value)) return value.map((item: unknown) => shuffled(item, seed)) as T;
  if (typeof value !== "object" || value === null) return value;
  const weight = (key: string, at: number) => Math.sin(seed * 31 + at * 17 + key.length) * 10_000;
  const entries = Object.entries(value).map(([key, item], at) => ({ key, item, by: weight(key, at) }));
  entries.sort((a, b) => a.by - b.by);
  return Object.fromEntries(entries.map(({ key, item }) => [key, shuffled(item as unknown, seed)])) as T;
}
