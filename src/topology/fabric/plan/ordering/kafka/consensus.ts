import type { Consensus } from "../consensus.js";
import { kafkaQuorum, planKafka } from "./brokers.js";
import type { KafkaContext } from "./context.js";
import { noPart, ordererPart, planCertificates, usesMessagingTls } from "./messaging.js";
import { planZooKeeper, zookeeperQuorum } from "./zookeeper.js";

/** Plans Kafka-based ordering. Kafka stores its own state in ZooKeeper. */
export function planKafkaConsensus(context: KafkaContext): Consensus {
  const { ordering } = context.fabric;
  const zookeeper = planZooKeeper(context);
  const kafka = planKafka(context, zookeeper);
  const tls = usesMessagingTls(context);
  return {
    quorumKind: "orderer",
    services: [...zookeeper, ...kafka],
    quorums: [
      { name: zookeeperQuorum, kind: "zookeeper", members: zookeeper },
      {
        name: kafkaQuorum,
        kind: "kafka",
        members: kafka,
        minInSync: ordering.minInSync,
        mayFail: ordering.replicas - ordering.minInSync,
      },
    ],
    systemChannel: true,
    orderersDialEachOther: false,
    frozen: { systemChannel: ordering.systemChannel },
    dialled: kafka,
    after: [kafkaQuorum],
    orderer: ({ name, directory, logLevel }) => {
      const part = tls ? ordererPart(name, directory, logLevel) : noPart;
      return {
        env: {
          // The orderer panics when its retries run out, so it must keep retrying for long enough if Kafka starts slowly.
          ORDERER_KAFKA_RETRY_SHORTINTERVAL: "1s",
          ORDERER_KAFKA_RETRY_SHORTTOTAL: "30s",
          ORDERER_KAFKA_RETRY_LONGINTERVAL: "10s",
          ORDERER_KAFKA_RETRY_LONGTOTAL: "12h",
          ORDERER_KAFKA_TOPIC_REPLICATIONFACTOR: String(ordering.replicas),
        },
        lastEnv: part.env ?? {},
        files: part.files,
      };
    },
    plan: (orderers) => ({
      type: "kafka",
      systemChannel: ordering.systemChannel,
      brokers: kafka.map((broker) => `${broker.name}:${broker.clientPort}`),
      ...(tls ? { messagingTls: planCertificates(context.placement, zookeeper, kafka, orderers) } : {}),
    }),
  };
}
