import type { RoleTraits } from "../../plan/model/role-traits.js";
import { couchdbEnv, fabricCaEnv, javaServerEnv, ordererEnv, peerEnv } from "../rules/reserved-env.js";

/** The default ports of each role, main port first. They apply unless another service on the server uses them. */
export const rolePorts = {
  zookeeper: { client: 2181, quorum: 2888, election: 3888 },
  kafka: { client: 9092 },
  orderer: { grpc: 7050, admin: 7053, operations: 8443 },
  couchdb: { http: 5984 },
  peer: { grpc: 7051, chaincode: 7052, operations: 9443 },
  "fabric-ca": { api: 7054, operations: 9444 },
} as const;

/** The mount path of Fabric CA's volume, and the file in it that exists once its database has the revocations. */
export const fabricCaVolume = { path: "/var/hyperledger/fabric-ca", openFile: ".consortium-open" } as const;

/** Capabilities for entrypoints that start as root, chown the data, and drop to their own user. */
const switchesUser = ["CHOWN", "DAC_OVERRIDE", "FOWNER", "SETGID", "SETUID"];

/** The roles of a Fabric network. */
export const fabricRoles: Readonly<Record<string, RoleTraits>> = {
  zookeeper: {
    title: "ZooKeeper",
    backup: "together",
    callers: { client: ["zookeeper", "kafka"], quorum: ["zookeeper"], election: ["zookeeper"] },
    dials: ["zookeeper"],
    dataPaths: () => ["/data", "/datalog"],
    reverseLookup: true,
    reservedEnv: javaServerEnv,
    capabilities: switchesUser,
  },
  kafka: {
    title: "Kafka",
    backup: "together",
    callers: { client: ["kafka", "orderer"] },
    dials: ["zookeeper", "kafka"],
    dataPaths: ({ properties }) => [properties?.["log.dirs"] ?? "/tmp/kafka-logs"],
    reservedEnv: javaServerEnv,
    capabilities: switchesUser,
  },
  orderer: {
    title: "Orderers",
    backup: "together",
    callers: { grpc: ["peer", "clients"] },
    dials: ["kafka"],
    hostOnly: ["admin", "operations"],
    // /healthz is unsuitable: on Kafka each call writes to the topic, and on Raft it checks nothing.
    health: { port: "operations", path: "/version" },
    metrics: { port: "operations", path: "/metrics" },
    // With TLS, /logspec and /metrics always require a client certificate (core/operations/system.go).
    operationsTls: (env, trusted) => ({
      ORDERER_OPERATIONS_TLS_ENABLED: "true",
      ORDERER_OPERATIONS_TLS_CERTIFICATE: env.ORDERER_GENERAL_TLS_CERTIFICATE ?? "",
      ORDERER_OPERATIONS_TLS_PRIVATEKEY: env.ORDERER_GENERAL_TLS_PRIVATEKEY ?? "",
      ORDERER_OPERATIONS_TLS_CLIENTROOTCAS: `[${trusted}]`,
    }),
    dataPaths: ({ env }) => [env.ORDERER_FILELEDGER_LOCATION ?? "/var/hyperledger/production/orderer"],
    reservedEnv: ordererEnv,
    tunableEnv: /^ORDERER_KAFKA_RETRY_/,
  },
  couchdb: {
    title: "CouchDB",
    backup: "rebuilt",
    hostOnly: ["http"],
    dataPaths: () => ["/opt/couchdb/data"],
    // CouchDB's documentation ("Backing up CouchDB") allows copying its append-only files while it runs.
    liveFiles: { data: "\\.couch$", temporary: ["/volumes/*/1/**/*.compact.*", "/volumes/*/1/.delete"] },
    // The official image's tini stays root, and must signal CouchDB's user.
    capabilities: [...switchesUser, "KILL"],
    // CouchDB replaces the password in this file with a hash.
    rewrites: ["/opt/couchdb/etc/local.d/docker.ini"],
    writes: ["/opt/couchdb/etc/local.d"],
    asked: true,
    reservedEnv: couchdbEnv,
  },
  peer: {
    title: "Peers",
    backup: "each member",
    // Installed chaincodes are elsewhere. They hold the address of the peer's own chaincode servers.
    seed: { data: "ledgersData", ledgers: "ledgersData/chains/chains" },
    callers: { grpc: ["peer", "clients"] },
    hostOnly: ["chaincode", "operations"],
    health: { port: "operations", path: "/healthz" },
    metrics: { port: "operations", path: "/metrics" },
    operationsTls: (env, trusted) => ({
      CORE_OPERATIONS_TLS_ENABLED: "true",
      CORE_OPERATIONS_TLS_CERT_FILE: env.CORE_PEER_TLS_CERT_FILE ?? "",
      CORE_OPERATIONS_TLS_KEY_FILE: env.CORE_PEER_TLS_KEY_FILE ?? "",
      CORE_OPERATIONS_TLS_CLIENTROOTCAS_FILES: trusted,
    }),
    // Without these variables, /healthz checks for a Docker engine and never passes. Fabric 2.5.0 ignores the empty
    // CORE_VM_ENDPOINT, but in that version any value of CORE_VM overrides the whole `vm` section of core.yaml.
    podEnv: { CORE_VM: "none", CORE_VM_ENDPOINT: "" },
    dataPaths: ({ env }) => [env.CORE_PEER_FILESYSTEMPATH ?? "/var/hyperledger/production"],
    reservedEnv: peerEnv,
  },
  chaincode: {
    title: "Chaincode",
    hostOnly: ["chaincode"],
    // A chaincode may give another meaning to a name that Fabric does not define.
    tunableEnv: /^(?!(CHAINCODE_ID|CHAINCODE_SERVER_ADDRESS|CORE_CHAINCODE_ID_NAME|CORE_PEER_LOCALMSPID)$)/,
  },
  "fabric-ca": {
    title: "Fabric CA",
    backup: "each member",
    unsaved: [fabricCaVolume.openFile],
    afterRestore:
      "afterwards, repeat the later registrations, and the revocations that were not published. The CA cannot revoke the certificates that it issued after the backup; see docs/guides/fabric-ca.md#restore-the-ca",
    callers: { api: ["clients"] },
    hostOnly: ["operations"],
    health: { port: "operations", path: "/healthz" },
    metrics: { port: "operations", path: "/metrics" },
    dataPaths: () => [fabricCaVolume.path],
    reservedEnv: fabricCaEnv,
  },
};
