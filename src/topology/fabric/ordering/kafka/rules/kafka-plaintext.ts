import type { Rule } from "../../../../rules/rule.js";
import type { KafkaStack } from "../context.js";
import { usesMessagingTls } from "../messaging.js";

/** Reports missing TLS between orderers, brokers and ZooKeeper until the operator accepts the finding. */
export const kafkaPlaintext: Rule<KafkaStack> = {
  id: "kafka-plaintext",
  severity: "warning",
  holds: "Kafka and ZooKeeper traffic must be encrypted and authenticated",
  source: "Fabric docs, kafka.rst: TLS is highly recommended",
  check({ tier, fabric: { ordering } }, at) {
    if (usesMessagingTls(tier, ordering)) return [];
    return [
      at(["fabric", "ordering", "tls"], {
        message: "traffic between orderers, Kafka and ZooKeeper is neither encrypted nor authenticated",
        found:
          ordering.tls === undefined
            ? `plain listeners, the default of tier ${tier}`
            : "plain listeners, bound to the servers' own addresses",
        allowed: "mutual TLS, or a private network that only these servers are on",
        remedy:
          "set tls: true before the network is created; or restrict ports 2181, 2888, 3888 and 9092 in the firewalls to the stack output `flows`, and accept kafka-plaintext",
      }),
    ];
  },
};
