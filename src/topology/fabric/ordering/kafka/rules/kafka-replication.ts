import type { KafkaOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { Rule } from "../../../../rules/rule.js";

/** A broker may fail without losing acknowledged blocks or stopping channel creation (Fabric docs, kafka.rst). */
export const kafkaReplication: Rule<KafkaOrderingSettings> = {
  id: "kafka-replication",
  severity: "error",
  holds: "Kafka must satisfy 1 < minInSync < replicas < brokers, to tolerate a broker failure",
  source: "Fabric docs, kafka.rst: 1 < M < N < K",
  check({ kafka, minInSync, replicas }, at) {
    const brokers = Object.keys(kafka).length;
    if (1 < minInSync && minInSync < replicas && replicas < brokers) return [];
    return [
      at(["kafka"], {
        message: "a broker failure would stop ordering or lose blocks",
        found: `${brokers} brokers, replicas ${replicas}, minInSync ${minInSync}`,
        allowed: "1 < minInSync < replicas < brokers",
        remedy: "define at least 4 brokers and leave replicas at 3 and minInSync at 2",
      }),
    ];
  },
};
