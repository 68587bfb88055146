import type { KafkaOrderingInput } from "../../../src/config/fabric/ordering.js";
import { type StackInput, type StackSettings, stackSchema } from "../../../src/config/schema.js";
import { hasFabric, type PlanWithFabric } from "../../../src/topology/fabric/plan/types.js";
import { planNetwork } from "../../../src/topology/plan/plan.js";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIExampleExampleExampleExampleExampleExampleE";

/** Returns the thirteen servers of the reference network, 10.0.0.11 to 10.0.0.23. */
export function thirteenServers(): NonNullable<StackInput["servers"]> {
  const names = ["zk1", "zk2", "zk3", "k1", "k2", "k3", "k4", "o1", "o2", "o3", "p1", "p2", "p3"];
  return Object.fromEntries(
    names.map((name, index) => [
      name,
      {
        address: `10.0.0.${index + 11}`,
        hostKey,
        zone: ["a", "b", "c"][index % 3],
        cpus: 8,
        memory: "32GiB",
        disk: "500GiB",
      },
    ]),
  );
}

/** Input for a stack whose orderers use Kafka. */
export type ReferenceStack = StackInput & {
  fabric: NonNullable<StackInput["fabric"]> & { ordering: KafkaOrderingInput };
};

/** Returns the stack input of the reference network: Kafka ordering without TLS, and two peer organisations. */
export function referenceStack(): ReferenceStack {
  return {
    tier: "trial",
    data: "delete",
    servers: thirteenServers(),
    images: { archives: "images" },
    fabric: {
      version: "2.5",
      ordering: {
        type: "kafka",
        tls: false,
        organization: { domain: "example.com" },
        zookeeper: {
          zookeeper1: { server: "zk1", id: 1 },
          zookeeper2: { server: "zk2", id: 2 },
          zookeeper3: { server: "zk3", id: 3 },
        },
        kafka: {
          kafka1: { server: "k1", id: 1 },
          kafka2: { server: "k2", id: 2 },
          kafka3: { server: "k3", id: 3 },
          kafka4: { server: "k4", id: 4 },
        },
        orderers: { orderer0: "o1", orderer1: "o2", orderer2: "o3" },
      },
      organizations: {
        Org1: { domain: "org1.example.com", peers: { peer0: "p1" }, anchors: ["peer0"] },
        Org5: { domain: "org5.example.com", peers: { foo27: "p2", bar: "p3" }, anchors: ["bar"] },
      },
      channels: {
        mychannel: {
          organizations: ["Org1", "Org5"],
          chaincodes: {
            mycc: {
              image: "mycc",
              version: "1.0",
              policy: "OR('Org1MSP.peer','Org5MSP.peer')",
              init: { function: "init", args: ["A", "10", "B", "20"] },
              check: { function: "query", args: ["A"] },
              // An explicit port keeps the service names short and identical in every tier.
              port: 9999,
            },
          },
        },
      },
    },
  };
}

/** Returns the stack with CouchDB for each peer of Org1. */
export function withCouchdb<Stack extends StackInput>(stack: Stack): Stack {
  const Org1 = stack.fabric?.organizations.Org1;
  if (!stack.fabric || !Org1) throw new Error("the stack has no Org1");
  const organizations = {
    ...stack.fabric.organizations,
    Org1: { ...Org1, stateDatabase: "couchdb" as const },
  };
  return { ...stack, fabric: { ...stack.fabric, organizations } };
}

/** Plans a stack that has a Fabric network. */
export function fabricPlanOf(input: StackInput, stack: string): PlanWithFabric {
  const plan = planNetwork(settingsOf(input), { stack });
  if (!hasFabric(plan)) throw new Error("the stack has no Fabric network");
  return plan;
}

/** Parses a valid stack input into settings. */
export function settingsOf(input: StackInput): StackSettings {
  return stackSchema.parse(input);
}
