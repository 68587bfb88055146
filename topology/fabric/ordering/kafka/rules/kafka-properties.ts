import type { KafkaOrderingSettings } from "../../../../../config/fabric/ordering.js";
import { withoutLogins } from "../../../../../config/findings.js";
import type { Rule } from "../../../../rules/rule.js";

/** Broker properties that the plan sets itself, and where each value comes from. */
const managed: Readonly<Record<string, string>> = {
  "broker.id": "ordering.kafka.NAME.id",
  "broker.rack": "servers.NAME.zone",
  "zookeeper.connect": "ordering.zookeeper",
  listeners: "ordering.kafka.NAME.port",
  "advertised.listeners": "the broker's name and port",
  "listener.security.protocol.map": "the listeners we set",
  "inter.broker.listener.name": "the listeners we set",
  "log.dir": "the broker's data volume",
  "log.dirs": "the broker's data volume",
  "min.insync.replicas": "ordering.minInSync",
  "default.replication.factor": "ordering.replicas",
  "offsets.topic.replication.factor": "ordering.replicas",
  "unclean.leader.election.enable": "false: blocks must not be lost",
  "delete.topic.enable": "false: nobody may delete a channel's blocks",
  "log.retention.ms": "-1: blocks are kept for ever",
  "log.retention.minutes": "blocks are kept for ever",
  "log.retention.hours": "blocks are kept for ever",
  "log.retention.bytes": "blocks are kept for ever",
  "log.cleanup.policy": "blocks are kept for ever",
  "message.max.bytes": "ordering.batch.absoluteMaxBytes and 1 MiB",
  "replica.fetch.max.bytes": "ordering.batch.absoluteMaxBytes and 1 MiB",
  "socket.request.max.bytes": "Kafka's 100 MiB, the end of the chain of message sizes",
  "zookeeper.clientcnxnsocket": "ordering.tls",
  "security.inter.broker.protocol": "ordering.tls",
  "authorizer.class.name": "ordering.tls",
  "super.users": "ordering.tls",
  "allow.everyone.if.no.acl.found": "ordering.tls",
};

/**
 * Keys, trust and checks of TLS, towards clients and ZooKeeper: the plan sets them. Versions and cipher suites are the
 * user's choice.
 */
const managedTls = /^(zookeeper\.|listener\.name\.[^.]+\.)?ssl\.(client|key|trust|endpoint|engine)/;

/** Kafka's own properties of the type PASSWORD, those of any listener too, and what plugins call so. */
const secretProperty =
  /password|secret|token|credential|jaas\.config|(keystore|master|private)\.key|certificate\.chain|truststore\.certificates/;

/** Whether a property is a secret or has one in it. These properties stand in the committed plan. */
function isSecret(property: string, value: string): boolean {
  return secretProperty.test(property) || withoutLogins(value) !== value;
}

function originOf(property: string): string | undefined {
  // Not broker properties: Kafka's start script, which is not used, reads them as KAFKA_…_OPTS.
  if (/(^|\.)opts$/.test(property)) return "the tier: JVM options cannot be set";
  return managed[property] ?? (managedTls.test(property) ? "ordering.tls" : undefined);
}

/** The user cannot set broker properties that the plan already sets, nor secrets. */
export const kafkaProperties: Rule<KafkaOrderingSettings> = {
  id: "kafka-property",
  severity: "error",
  holds: "`kafkaProperties` sets nothing that the plan derives from elsewhere, and no secret",
  source: "Fabric docs, kafka.rst: retention, leader election, replication and sizes belong together",
  check({ kafkaProperties: written }, at) {
    return Object.entries(written).flatMap(([property, value]) => {
      const origin = originOf(property);
      const secret = isSecret(property, String(value));
      if (origin === undefined && !secret) return [];
      if (origin === undefined)
        return [
          at(["kafkaProperties", property], {
            message: "a broker property that holds a secret",
            found: "(not shown)",
            allowed:
              "properties that everybody may read: they stand in the plan and in the broker's configuration file",
            remedy: "remove it, and change the secret if this file was committed",
          }),
        ];
      return [
        at(["kafkaProperties", property], {
          message: "a broker property that we set",
          found: secret ? "(not shown)" : String(value),
          allowed: `properties that we leave alone; this one follows from ${origin}`,
          remedy: "remove it",
        }),
      ];
    });
  },
};
