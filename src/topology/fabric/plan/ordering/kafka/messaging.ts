import type { PlannedFile, PlannedPort, PlannedService } from "../../../../plan/model/service.js";
import type { Placement } from "../../../../plan/placement/placement.js";
import { certificateNames } from "../../certificate-names.js";
import { material, publicFile, secretFile } from "../../material.js";
import type { MessagingCluster, PlannedCertificate } from "../../types.js";
import type { KafkaContext } from "./context.js";

declare module "../../../../plan/context.js" {
  interface Packages {
    /** Whether the deployed Kafka and ZooKeeper clusters use TLS. */
    readonly messagingTls?: boolean | undefined;
  }
}

/**
 * Mutual TLS among orderers, brokers and ZooKeeper. Each of the two clusters has its own CA, and any certificate from
 * that CA grants write access. An orderer therefore cannot connect to ZooKeeper, and a certificate of the ordering
 * organisation gives access to neither cluster.
 */

/** Returns whether the clusters use TLS. A running network cannot change that, so by default it keeps its value. */
export function usesMessagingTls({ fabric, packages }: KafkaContext): boolean {
  return fabric.ordering.tls ?? packages.messagingTls ?? true;
}

/** The TLS settings that a planner adds to an orderer, broker or ZooKeeper server. */
export interface MessagingPart {
  /** An orderer's environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** Entries of a broker's or ZooKeeper server's configuration file. */
  readonly properties?: Readonly<Record<string, string>>;
  readonly files: readonly PlannedFile[];
  /** The CA that must have issued the certificates of clients on the service's client port. */
  readonly clientPort: Pick<PlannedPort, "authority">;
}

/** The empty TLS settings, used when TLS is disabled. */
export const noPart: MessagingPart = { files: [], clientPort: {} };

const zookeeperTlsDirectory = "/conf/tls";
const brokerTlsDirectory = "/etc/kafka/tls";

/** Configures a ZooKeeper server to use TLS for clients and within its ensemble. */
export function zookeeperPart(name: string, address: string, clientPort: number): MessagingPart {
  const pair = `${zookeeperTlsDirectory}/server.pem`;
  const ca = `${zookeeperTlsDirectory}/ca.pem`;
  const stores = (prefix: string) => ({
    [`${prefix}.keyStore.location`]: pair,
    [`${prefix}.keyStore.type`]: "PEM",
    [`${prefix}.trustStore.location`]: ca,
    [`${prefix}.trustStore.type`]: "PEM",
    [`${prefix}.clientAuth`]: "need",
  });
  return {
    properties: {
      serverCnxnFactory: "org.apache.zookeeper.server.NettyServerCnxnFactory",
      secureClientPort: String(clientPort),
      secureClientPortAddress: address,
      ...stores("ssl"),
      sslQuorum: "true",
      ...stores("ssl.quorum"),
    },
    files: [secretFile(pair, material.clusterPair("zookeeper", name)), caFile(ca, "zookeeper")],
    clientPort: { authority: "zookeeper" },
  };
}

/**
 * Configures a broker to require client certificates. It presents one certificate to brokers and another to ZooKeeper.
 * Brokers and the operator are super users. Other clients get ACLs once all brokers run (action `kafka-acls`). Until
 * then they are unrestricted, which allows a rolling update of a running network.
 * @param brokers names of all brokers
 * @param domain the organisation in their certificates
 */
export function brokerPart(name: string, brokers: readonly string[], domain: string): MessagingPart {
  const pair = `${brokerTlsDirectory}/broker.pem`;
  const ca = `${brokerTlsDirectory}/kafka-ca.pem`;
  const zookeeperPair = `${brokerTlsDirectory}/zookeeper-client.pem`;
  const zookeeperAuthority = `${brokerTlsDirectory}/zookeeper-ca.pem`;
  return {
    properties: {
      "security.inter.broker.protocol": "SSL",
      "ssl.client.auth": "required",
      "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
      "allow.everyone.if.no.acl.found": "true",
      "super.users": [...brokers, operator].map((holder) => `User:CN=${holder},O=${domain}`).join(";"),
      "ssl.keystore.type": "PEM",
      "ssl.keystore.location": pair,
      "ssl.truststore.type": "PEM",
      "ssl.truststore.location": ca,
      "zookeeper.ssl.client.enable": "true",
      "zookeeper.ssl.keystore.type": "PEM",
      "zookeeper.ssl.keystore.location": zookeeperPair,
      "zookeeper.ssl.truststore.type": "PEM",
      "zookeeper.ssl.truststore.location": zookeeperAuthority,
      "zookeeper.clientCnxnSocket": "org.apache.zookeeper.ClientCnxnSocketNetty",
    },
    files: [
      secretFile(pair, material.clusterPair("kafka", name)),
      caFile(ca, "kafka"),
      secretFile(zookeeperPair, material.clusterPair("zookeeper", name)),
      caFile(zookeeperAuthority, "zookeeper"),
    ],
    clientPort: { authority: "kafka" },
  };
}

/**
 * Configures an orderer as a Kafka client. At startup it logs its whole configuration, including the key (Fabric 2.5,
 * orderer/common/server: prettyPrintStruct), so that logger is pinned to `warn` regardless of the stack's log level.
 * The last entry for a name wins, and a name with a trailing dot takes precedence over one without.
 */
export function ordererPart(name: string, directory: string, logLevel: string): MessagingPart {
  const folder = `${directory}/kafka`;
  return {
    env: {
      FABRIC_LOGGING_SPEC: `${logLevel}:orderer.common.server,orderer.common.server.=warn`,
      ORDERER_KAFKA_TLS_ENABLED: "true",
      ORDERER_KAFKA_TLS_PRIVATEKEY_FILE: `${folder}/client.key`,
      ORDERER_KAFKA_TLS_CERTIFICATE_FILE: `${folder}/client.crt`,
      ORDERER_KAFKA_TLS_ROOTCAS_FILE: `${folder}/ca.crt`,
    },
    files: [
      secretFile(`${folder}/client.key`, material.clusterKey("kafka", name)),
      publicFile(`${folder}/client.crt`, material.clusterCertificate("kafka", name)),
      caFile(`${folder}/ca.crt`, "kafka"),
    ],
    clientPort: {},
  };
}

/**
 * The client identity that the gates of `pulumi up` and the day-2 commands use for cluster health checks. Its keys are
 * not stored on any server.
 */
export const operator = "operator";

/** The client identity of monitoring. Unlike the operator, it is no super user. */
export const exporter = "exporter";

/** The certificates that monitoring adds. */
export const exporterCertificates = (["zookeeper", "kafka"] as const).map(
  (cluster): PlannedCertificate => ({
    cluster,
    holder: exporter,
    dnsNames: [],
    ipAddresses: [],
    use: "client",
  }),
);

/** Returns the material with which monitoring connects to a broker or ZooKeeper server that uses TLS. */
export function exporterClient({ ports }: PlannedService) {
  const { cluster } =
    exporterCertificates.find((one) => ports.some(({ authority }) => authority === one.cluster)) ?? {};
  return (
    cluster && {
      ca: material.clusterCa(cluster),
      certificate: material.clusterCertificate(cluster, exporter),
      key: material.clusterKey(cluster, exporter),
    }
  );
}

/** Plans all certificates of the two clusters. Members act as both server and client. */
export function planCertificates(
  placement: Placement,
  zookeeper: readonly PlannedService[],
  kafka: readonly PlannedService[],
  orderers: readonly PlannedService[],
): PlannedCertificate[] {
  const member = (cluster: MessagingCluster, service: PlannedService): PlannedCertificate => ({
    cluster,
    holder: service.name,
    ...certificateNames(service.name, placement.namesOf(service.server)),
    use: "member",
  });
  // Client certificates have no SANs, so ZooKeeper's quorum ports reject a broker's certificate.
  const client = (cluster: MessagingCluster, holder: string): PlannedCertificate => ({
    cluster,
    holder,
    dnsNames: [],
    ipAddresses: [],
    use: "client",
  });
  return [
    ...zookeeper.map((service) => member("zookeeper", service)),
    ...kafka.map(({ name }) => client("zookeeper", name)),
    client("zookeeper", operator),
    ...kafka.map((service) => member("kafka", service)),
    ...orderers.map(({ name }) => client("kafka", name)),
    client("kafka", operator),
  ];
}

const caFile = (path: string, cluster: MessagingCluster) => publicFile(path, material.clusterCa(cluster));
