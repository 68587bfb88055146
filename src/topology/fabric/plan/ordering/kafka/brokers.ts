import { sizeLimits } from "../../../../../config/fabric/size-limits.js";
import { containerOf, dataVolume, limitsOf } from "../../../../plan/context.js";
import type { PlannedService } from "../../../../plan/model/service.js";
import { sortedEntries } from "../../../../plan/names.js";
import { heapMiBOf } from "../../../../plan/overrides.js";
import { rolePorts } from "../../roles.js";
import type { KafkaContext } from "./context.js";
import { javaServer, propertiesFile } from "./java-server.js";
import { brokerPart, noPart, usesMessagingTls } from "./messaging.js";
import { connectString, type ZooKeeperMember, zookeeperQuorum } from "./zookeeper.js";

/** Name of the brokers' quorum. */
export const kafkaQuorum = "kafka";

/** One Kafka broker as planned. */
export interface KafkaMember extends PlannedService {
  /** The `broker.id`. It cannot change, because meta.properties on the data volume stores it. */
  readonly memberId: number;
  readonly clientPort: number;
}

/** The garbage collector settings that Kafka's documentation recommends ("Java Version"). */
const gcOptions = [
  "-XX:+UseG1GC",
  "-XX:MaxGCPauseMillis=20",
  "-XX:InitiatingHeapOccupancyPercent=35",
  "-XX:+ExplicitGCInvokesConcurrent",
];

/** Logs only to standard output. Kafka's default configuration also writes log files that are never deleted. */
const logging = propertiesFile("log4j.properties", {
  "log4j.rootLogger": "INFO, stdout",
  "log4j.appender.stdout": "org.apache.log4j.ConsoleAppender",
  "log4j.appender.stdout.layout": "org.apache.log4j.PatternLayout",
  "log4j.appender.stdout.layout.ConversionPattern": "[%d] %p %m (%c)%n",
  // At INFO, this logger logs every orderer request, because orderers use a deprecated protocol version.
  "log4j.logger.kafka.request.logger": "WARN",
});

/** Plans the brokers in id order. docs/networks/fabric.md lists where their settings differ from the usual ones. */
export function planKafka(context: KafkaContext, zookeeper: readonly ZooKeeperMember[]): KafkaMember[] {
  const { kafka, replicas, minInSync, batch, kafkaProperties } = context.fabric.ordering;
  const { placement } = context;
  const brokers = sortedEntries(kafka)
    .sort(([, a], [, b]) => a.id - b.id)
    .map(([name, { server, id, port }]) => ({
      name,
      server,
      id,
      address: placement.listenAddress(server),
      client: port ?? context.ports.allocate(server, rolePorts.kafka.client),
    }));

  const zoneOf = (server: string) => context.settings.servers?.[server]?.zone;
  // Kafka cannot spread replicas over racks if only some brokers name a rack.
  const everyBrokerHasZone = brokers.every((b) => zoneOf(b.server) !== undefined);
  const hosts = placement.hostEntries([...zookeeper, ...brokers]);
  const messageMaxBytes = String(batch.absoluteMaxBytes + sizeLimits.headers);

  const tls = usesMessagingTls(context);
  const names = brokers.map(({ name }) => name);
  const protocol = tls ? "SSL" : "PLAINTEXT";

  return brokers.map((broker): KafkaMember => {
    const heapMiB = heapMiBOf(context.settings, { name: broker.name, role: "kafka" }, kafka[broker.name]);
    const part = tls ? brokerPart(broker.name, names, context.fabric.ordering.organization.domain) : noPart;
    return {
      name: broker.name,
      container: containerOf(context, broker.name),
      owner: context.fabric.ordering.organization.name,
      memberId: broker.id,
      after: [zookeeperQuorum],
      role: "kafka",
      phase: "kafka",
      server: broker.server,
      image: "fabric-kafka",
      ...javaServer({
        libraries: ["/opt/kafka/libs", "/usr/share/java/kafka"],
        jvmOptions: [
          `-Xms${heapMiB / 4}m`,
          `-Xmx${heapMiB}m`,
          ...gcOptions,
          `-Dlog4j.configuration=file:${logging.path}`,
        ],
        mainClass: "kafka.Kafka",
        configFile: "server.properties",
        properties: {
          ...Object.fromEntries(Object.entries(kafkaProperties).map(([key, value]) => [key, String(value)])),
          "broker.id": String(broker.id),
          "zookeeper.connect": connectString(zookeeper),
          listeners: `${protocol}://${broker.address}:${broker.client}`,
          "advertised.listeners": `${protocol}://${broker.name}:${broker.client}`,
          "log.dirs": "/var/lib/kafka/data",
          "min.insync.replicas": String(minInSync),
          "default.replication.factor": String(replicas),
          "offsets.topic.replication.factor": String(replicas),
          "unclean.leader.election.enable": "false",
          // Otherwise any client of a broker could delete a channel's blocks.
          "delete.topic.enable": "false",
          "log.retention.ms": "-1",
          "message.max.bytes": messageMaxBytes,
          "replica.fetch.max.bytes": messageMaxBytes,
          ...(everyBrokerHasZone ? { "broker.rack": zoneOf(broker.server) ?? "" } : {}),
          ...part.properties,
        },
        volumes: [
          dataVolume(context, broker.name, "data", "/var/lib/kafka/data", { "broker.id": String(broker.id) }),
        ],
        files: [logging, ...part.files],
      }),
      hosts,
      ports: [{ ...placement.sharedPort("client", broker.server, broker.client), ...part.clientPort }],
      limits: limitsOf(context, "kafka"),
      // A controlled shutdown hands over the broker's partitions first (measured: 1.6-3.3 s without load).
      stopSeconds: 60,
      clientPort: broker.client,
    };
  });
}
