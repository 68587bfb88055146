import type { KafkaOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { Finding } from "../../../../../config/findings.js";
import { type Rule, type RuleGroup, runRules } from "../../../../rules/rule.js";
import type { FabricStack } from "../../../rules/stack.js";
import { type KafkaStack, onKafka } from "../context.js";
import { duplicateId } from "./duplicate-id.js";
import { kafkaHeap } from "./kafka-heap.js";
import { kafkaPlaintext } from "./kafka-plaintext.js";
import { kafkaProperties } from "./kafka-properties.js";
import { kafkaReplication } from "./kafka-replication.js";
import { publicAddress } from "./public-address.js";
import { singleZone, zoneMajority, zonePartial } from "./zones.js";
import { zookeeperQuorum, zookeeperSingle } from "./zookeeper-quorum.js";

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
