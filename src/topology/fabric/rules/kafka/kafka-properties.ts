import type { KafkaOrderingSettings } from "../../../../config/fabric/ordering.js";
import { redactCredentials } from "../../../../config/findings.js";
import type { Rule } from "../../../rules/rule.js";

/** Broker properties that the plan sets itself, and where each value comes from. */
export const managedProperties: Readonly<Record<string, string>> = {
  "broker.id": "ordering.kafka.NAME.id",
  "broker.rack": "servers.NAME.zone",
  "zookeeper.connect": "ordering.zookeeper",
  listeners: "ordering.kafka.NAME.port",
  "advertised.listeners": "the broker's name and port",
  "listener.security.protocol.map": "the managed listeners",
  "inter.broker.listener.name": "the managed listeners",
  "log.dir": "the broker's data volume",
  "log.dirs": "the broker's data volume",
  "min.insync.replicas": "ordering.minInSync",
  "default.replication.factor": "ordering.replicas",
  "offsets.topic.replication.factor": "ordering.replicas",
  "unclean.leader.election.enable": "the requirement that no block is lost (always false)",
  "delete.topic.enable": "the requirement that a channel's blocks are never deleted (always false)",
  "log.retention.ms": "unlimited block retention (always -1)",
  "log.retention.minutes": "unlimited block retention",
  "log.retention.hours": "unlimited block retention",
  "log.retention.bytes": "unlimited block retention",
  "log.cleanup.policy": "unlimited block retention",
  "message.max.bytes": "ordering.batch.absoluteMaxBytes plus 1 MiB",
  "replica.fetch.max.bytes": "ordering.batch.absoluteMaxBytes plus 1 MiB",
  "socket.request.max.bytes": "Kafka's default of 100 MiB, which limits all message sizes",
  "zookeeper.clientcnxnsocket": "ordering.tls",
  "security.inter.broker.protocol": "ordering.tls",
  "authorizer.class.name": "ordering.tls",
  "super.users": "ordering.tls",
  "allow.everyone.if.no.acl.found": "ordering.tls",
};

/** Matches the managed TLS properties: keys, trust stores and verification. Versions and ciphers may be set. */
const managedTls = /^(zookeeper\.|listener\.name\.[^.]+\.)?ssl\.(client|key|trust|endpoint|engine)/;

/** Kafka's PASSWORD-type properties, including per-listener ones, and similarly named plugin properties. */
const secretProperty =
  /password|secret|token|credential|jaas\.config|(keystore|master|private)\.key|certificate\.chain|truststore\.certificates/;

/** Checks whether a property is or contains a secret. Broker properties appear in the plan, which may be committed. */
function isSecret(property: string, value: string): boolean {
  return secretProperty.test(property) || redactCredentials(value) !== value;
}

function originOf(property: string): string | undefined {
  // These are not broker properties. Only Kafka's start script reads them, as KAFKA_…_OPTS, and it is not used.
  if (/(^|\.)opts$/.test(property)) return "the broker's `memory`, and JAVA_TOOL_OPTIONS in its `env`";
  return managedProperties[property] ?? (managedTls.test(property) ? "ordering.tls" : undefined);
}

/** The user cannot set broker properties that the plan already sets, nor secrets. */
export const kafkaProperties: Rule<KafkaOrderingSettings> = {
  id: "kafka-property",
  severity: "error",
  holds: "`kafkaProperties` must not contain managed properties or secrets, and a version must be in quotes",
  source: "Fabric docs, kafka.rst: retention, leader election, replication and sizes depend on each other",
  check({ kafkaProperties: written }, at) {
    return Object.entries(written).flatMap(([key, value]) => {
      // Compose files set the properties as environment variables.
      const property = key
        .replace(/^KAFKA_(CFG_)?/, "")
        .replaceAll("_", ".")
        .toLowerCase();
      const origin = originOf(property);
      const secret = isSecret(property, String(value));
      if (origin === undefined && key.endsWith(".version") && Number.isInteger(value))
        return at(["kafkaProperties", key], {
          message: "YAML reads this version as a number, and drops its .0",
          found: String(value),
          allowed: "a version in quotes",
          remedy: `write "${value}.0"`,
        });
      if (origin === undefined && !secret)
        return key === property
          ? []
          : at(["kafkaProperties", key], {
              message: "this is an environment variable, not a broker property",
              found: key,
              allowed: "names as in server.properties",
              remedy: `rename it to "${property}"`,
            });
      if (origin === undefined)
        return at(["kafkaProperties", key], {
          message: "this broker property holds a secret",
          found: "(not shown)",
          allowed:
            "non-sensitive properties, because they appear in the plan and in the broker's configuration file",
          remedy: "remove the property, and change the secret if this file was committed",
        });
      return at(["kafkaProperties", key], {
        message: "this broker property is managed by the stack",
        found: secret ? "(not shown)" : String(value),
        allowed: `properties that the stack does not manage; this one is determined by ${origin}`,
        remedy: "remove the property",
      });
    });
  },
};
