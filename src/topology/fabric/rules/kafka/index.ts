import { BlockList, isIP, isIPv6 } from "node:net";
import type { KafkaOrderingSettings } from "../../../../config/fabric/ordering.js";
import { sizeLimits } from "../../../../config/fabric/size-limits.js";
import type { Finding } from "../../../../config/findings.js";
import { formatSize } from "../../../../config/units.js";
import { heapMiBOf } from "../../../plan/overrides.js";
import { type Rule, type RuleGroup, repeated, runRules } from "../../../rules/rule.js";
import { type KafkaStack, onKafka } from "../../plan/ordering/kafka/context.js";
import { placementsOf } from "../../plan/placements.js";
import type { FabricStack } from "../stack.js";
import { kafkaProperties } from "./kafka-properties.js";
import { singleZone, zoneMajority, zonePartial } from "./zones.js";

const path = ["fabric", "ordering", "zookeeper"];

/**
 * A ZooKeeper ensemble must have 3, 5 or 7 servers. An even size tolerates no more failures than the odd size below it
 * (Fabric docs, kafka.rst).
 */
export const zookeeperQuorum: Rule<KafkaStack> = {
  id: "zookeeper-quorum",
  severity: "error",
  holds: "a ZooKeeper ensemble must have 3, 5 or 7 servers (the trial tier also allows 1)",
  source: "Fabric docs, kafka.rst: an even size tolerates no more failures than the odd size below it",
  check({ tier, fabric: { ordering } }, at) {
    const count = Object.keys(ordering.zookeeper).length;
    if ([3, 5, 7].includes(count) || (tier === "trial" && count === 1)) return [];
    return at(path, {
      message: "not a valid size for a fault-tolerant ensemble",
      found: `${count} ZooKeeper servers`,
      allowed: tier === "trial" ? "1, 3, 5 or 7" : "3, 5 or 7",
      remedy: "define 3 ZooKeeper servers, each on a separate machine",
    });
  },
};

/** A single ZooKeeper server has no fault tolerance and is suitable for the trial tier only. */
export const zookeeperSingle: Rule<KafkaStack> = {
  id: "zookeeper-single",
  severity: "warning",
  holds: "a ZooKeeper ensemble must tolerate the loss of one server",
  source: "ZooKeeper docs",
  check({ tier, fabric: { ordering } }, at) {
    if (tier !== "trial" || Object.keys(ordering.zookeeper).length !== 1) return [];
    return at(path, {
      message: "ordering stops when this server is down",
      found: "1 ZooKeeper server",
      allowed: "3, to survive the loss of a server",
      remedy: "define 3 ZooKeeper servers, or add zookeeper-single to consortium:accept",
    });
  },
};

/**
 * Addresses that the Internet does not route (RFC 1918, 6598, 4193), and addresses for documentation (RFC 5737, 3849).
 */
const notRouted = new BlockList();
for (const [network, prefix] of [
  ["10.0.0.0", 8],
  ["172.16.0.0", 12],
  ["192.168.0.0", 16],
  ["100.64.0.0", 10],
  ["192.0.2.0", 24],
  ["198.51.100.0", 24],
  ["203.0.113.0", 24],
  // For benchmarks (RFC 2544).
  ["198.18.0.0", 15],
  // Reserved (RFC 1112). A machine that the program has not created yet has such an address.
  ["240.0.0.0", 4],
] as const)
  notRouted.addSubnet(network, prefix, "ipv4");
notRouted.addSubnet("fc00::", 7, "ipv6");
notRouted.addSubnet("2001:db8::", 32, "ipv6");

/** Returns the servers that run ZooKeeper or Kafka at a public address. */
export function publicClusterServers({ servers, fabric }: FabricStack) {
  const inner = placementsOf(fabric).filter(({ role }) => role === "zookeeper" || role === "kafka");
  return [...new Set(inner.map(({ server }) => server))].flatMap((name) => {
    const address = servers[name]?.address;
    // `address-not-ip` reports a DNS name.
    if (
      address === undefined ||
      !isIP(address) ||
      notRouted.check(address, isIPv6(address) ? "ipv6" : "ipv4")
    )
      return [];
    return { name, address, services: inner.filter(({ server }) => server === name).map((one) => one.name) };
  });
}

/** ZooKeeper and Kafka are internal services. At a public address, one missing firewall rule exposes them. */
export const publicAddress: Rule<KafkaStack> = {
  id: "public-address",
  severity: "warning",
  holds: "ZooKeeper and Kafka must use private addresses",
  source: "RFC 1918, 6598 and 4193",
  check(stack, at) {
    return publicClusterServers(stack).map(({ name, address, services }) =>
      at(["servers", name, "address"], {
        message: "internal services listen on a public address",
        found: `${address}, used by ${services.join(", ")}`,
        allowed: "a private address, e.g. in 10.0.0.0/8",
        remedy:
          "set address to the server's private address and ssh.host to the public one; or restrict the server's firewall to the flows in the plan and add public-address to consortium:accept",
      }),
    );
  },
};

/** Kafka must neither lose blocks nor stop creating channels when a broker fails (Fabric docs, kafka.rst). */
export const kafkaReplication: Rule<KafkaOrderingSettings> = {
  id: "kafka-replication",
  severity: "error",
  holds: "Kafka must satisfy 1 < minInSync < replicas < brokers, to tolerate a broker failure",
  source: "Fabric docs, kafka.rst: 1 < M < N < K",
  check({ kafka, minInSync, replicas }, at) {
    const brokers = Object.keys(kafka).length;
    if (1 < minInSync && minInSync < replicas && replicas < brokers) return [];
    return at(["kafka"], {
      message: "a broker failure would stop ordering or lose blocks",
      found: `${brokers} brokers, replicas ${replicas}, minInSync ${minInSync}`,
      allowed: "1 < minInSync < replicas < brokers",
      remedy: "define at least 4 brokers and leave replicas at 3 and minInSync at 2",
    });
  },
};

/** Reports missing TLS between orderers, brokers and ZooKeeper until the operator accepts the finding. */
export const kafkaPlaintext: Rule<KafkaStack> = {
  id: "kafka-plaintext",
  severity: "warning",
  holds: "Kafka and ZooKeeper traffic must be encrypted and authenticated",
  source: "Fabric docs, kafka.rst: TLS is highly recommended",
  check({ fabric: { ordering } }, at) {
    if (ordering.tls !== false) return [];
    return at(["fabric", "ordering", "tls"], {
      message: "traffic between orderers, Kafka and ZooKeeper is neither encrypted nor authenticated",
      found: "plain listeners, bound to the servers' own addresses",
      allowed: "mutual TLS, or a private network that only these servers are on",
      remedy:
        "remove tls: false before you create the network, or migrate a running one to Raft. Alternatively, restrict ports 2181, 2888, 3888 and 9092 with the rules of npx consortium firewall, and add kafka-plaintext to consortium:accept",
    });
  },
};

const MiB = 1024 ** 2;

/**
 * The number of maximum-size messages that a broker's heap must hold. A broker holds one for the producer, one per
 * follower and, because orderers use an older message format, a converted copy per reading orderer. With 3 replicas and
 * 7 orderers that is 11; the rest is for the broker itself. This is an estimate: the Fabric documentation only
 * recommends a 1 GiB heap for 10 MiB messages.
 */
const messagesInHeap = 16;

/** A broker's heap fits all maximum-size messages that it may hold at a time. */
export const kafkaHeap: Rule<KafkaStack> = {
  id: "kafka-heap",
  severity: "warning",
  holds: "a broker's heap must fit 16 maximum-size messages",
  source: "project rule; Fabric docs, kafka.rst: 1 GiB for messages of 10 MiB",
  check(stack, at) {
    const { ordering } = stack.fabric;
    const heapMiB = Math.min(
      ...Object.entries(ordering.kafka).map(([name, own]) => heapMiBOf(stack, { name, role: "kafka" }, own)),
    );
    const { absoluteMaxBytes } = ordering.batch;
    if ((absoluteMaxBytes + sizeLimits.headers) * messagesInHeap <= heapMiB * MiB) return [];
    return at(["fabric", "ordering", "batch", "absoluteMaxBytes"], {
      message: "a few concurrent blocks of this size would exhaust a broker's heap",
      found: `${formatSize(absoluteMaxBytes)} with a heap of ${heapMiB} MiB`,
      allowed: `at most ${Math.floor(heapMiB / messagesInHeap) - 1}MiB with this heap`,
      remedy: "lower absoluteMaxBytes, raise overrides.kafka.memory, or add kafka-heap to consortium:accept",
    });
  },
};

/** `myid` and `broker.id` are unique in their cluster: a second member with the same id is refused. */
export const duplicateId: Rule<KafkaOrderingSettings> = {
  id: "id-twice",
  severity: "error",
  holds: "`myid` and `broker.id` must be unique in their cluster",
  source: "ZooKeeper and Kafka docs",
  check(ordering, at) {
    return (["zookeeper", "kafka"] as const).flatMap((cluster) =>
      repeated(Object.entries(ordering[cluster]), ([, { id }]) => String(id)).flatMap(([first, ...others]) =>
        others.map(([name, { id }]) =>
          at([cluster, name, "id"], {
            message: "duplicate member id",
            found: `${id}, which is also used by ${first?.[0]}`,
            allowed: `a unique id; taken: ${Object.values(ordering[cluster])
              .map((member) => member.id)
              .sort((a, b) => a - b)
              .join(", ")}`,
            remedy: "give the newer member an unused id; a member with data must keep its id",
          }),
        ),
      ),
    );
  },
};

const stackRules: readonly Rule<KafkaStack>[] = [
  zookeeperQuorum,
  zookeeperSingle,
  singleZone,
  zoneMajority,
  zonePartial,
  publicAddress,
  kafkaHeap,
  kafkaPlaintext,
];

const orderingRules: readonly Rule<KafkaOrderingSettings>[] = [
  duplicateId,
  kafkaReplication,
  kafkaProperties,
];

/** Rules about ZooKeeper and Kafka. */
export const kafkaRuleGroup: RuleGroup = {
  title: "ZooKeeper and Kafka",
  rules: [...stackRules, ...orderingRules],
};

/** Validates a Kafka-based ordering service. Other ordering services have neither ZooKeeper nor brokers. */
export function kafkaFindings(stack: FabricStack): Finding[] {
  if (!onKafka(stack)) return [];
  return [
    ...runRules(stackRules, stack),
    ...runRules(orderingRules, stack.fabric.ordering, ["fabric", "ordering"]),
  ];
}
