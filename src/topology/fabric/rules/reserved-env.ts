import type { ReservedEnv } from "../../plan/model/role-traits.js";

/*
 * Names are from Fabric's sampleconfig/core.yaml and orderer.yaml. A variable that names a section, such as CORE_PEER_TLS,
 * hides the whole section of the file.
 */

const logLevel = {
  pattern: /^FABRIC_LOGGING_SPEC=/,
  reason: "the stack sets the log level",
  alternative: "the node's `logLevel`",
};
const configurationFile = {
  pattern:
    /^(FABRIC_CFG_PATH|CORE_(PEER|PEER_GOSSIP|CHAINCODE|LEDGER|LEDGER_STATE|LEDGER_STATE_COUCHDBCONFIG)|ORDERER_(GENERAL|GENERAL_CLUSTER|CONSENSUS|KAFKA))=/,
  reason: "it replaces settings of the image's configuration file that the stack depends on",
};
const operations = {
  pattern: /^(CORE|ORDERER)_(OPERATIONS|METRICS=|METRICS_PROVIDER=)/,
  reason: "the gates and `status` read health and metrics from the operations endpoint",
};
const unplannedPort = "it opens an unauthenticated port that the plan and its firewall rules do not have";
const profiler = {
  pattern: /^(CORE_PEER|ORDERER_GENERAL)_PROFILE(=|_ENABLED=(?!false$))/,
  reason: unplannedPort,
};
const messageSize = {
  pattern: /^(CORE_PEER|ORDERER_GENERAL)_MAX(RECV|SEND)MSGSIZE=/,
  reason: "every node must accept the blocks and the private data that the others send",
  alternative: "fabric.ordering.batch.absoluteMaxBytes",
};
const listens = {
  reason: "the stack assigns addresses and ports",
  alternative: "the node's `server` and `port`",
};
const tls = "the gates and other nodes depend on the TLS settings and on certificates that the stack issues";
const identity = "the node's identity and key files come from the stack's CA";
const ledger = "the node would start without its ledger, or write outside its volume";

/** The variables that the user must not set on a peer. */
export const peerEnv: readonly ReservedEnv[] = [
  logLevel,
  configurationFile,
  operations,
  profiler,
  messageSize,
  { pattern: /^CORE_PEER_(LISTEN|CHAINCODE|CHAINCODELISTEN)?ADDRESS(AUTODETECT)?=/, ...listens },
  {
    pattern: /^CORE_PEER_GOSSIP_(EXTERNAL)?ENDPOINT=/,
    reason: "the peer's certificate and the channel's anchor peers must match the endpoint",
    alternative: "the node's `externalEndpoint`, or the addresses of its server",
  },
  {
    pattern: /^CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES=/,
    reason: "the stack derives the overrides from the orderers' current and former endpoints",
  },
  {
    pattern: /^CORE_PEER_GOSSIP_BOOTSTRAP=/,
    reason: "the stack derives it from the anchor peers",
    alternative: "the organisation's `anchors`",
  },
  {
    pattern: /^CORE_PEER_GOSSIP_(USELEADERELECTION|ORGLEADER|STATE_ENABLED|SKIPBLOCKVERIFICATION)=/,
    reason:
      "each peer must fetch and verify blocks by itself, so that it does not stall while another restarts",
  },
  { pattern: /^CORE_PEER_TLS(_|=)/, reason: tls },
  { pattern: /^CORE_PEER_LOCALMSPID=/, reason: identity, alternative: "the organisation's `mspId`" },
  { pattern: /^CORE_PEER_(ID=|MSPCONFIGPATH=|LOCALMSPTYPE=|BCCSP)/, reason: identity },
  { pattern: /^CORE_(PEER_FILESYSTEMPATH|LEDGER_SNAPSHOTS(_ROOTDIR)?)=/, reason: ledger },
  {
    pattern: /^CORE_LEDGER_STATE_(STATEDATABASE|COUCHDBCONFIG_(COUCHDBADDRESS|USERNAME|PASSWORD))=/,
    reason: "the stack runs the state database and rebuilds the state after a change",
    alternative: "the organisation's `stateDatabase`",
  },
  {
    pattern: /^CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED=/,
    reason: "a restarted or rebuilt peer would never recover the private data that it missed",
  },
  {
    pattern: /^CORE_PEER_HANDLERS/,
    reason: "peers that validate differently fork the ledger",
  },
  {
    pattern: /^(CORE_VM(_|=)|CORE_CHAINCODE_(MODE=|EXTERNALBUILDERS|SYSTEM)|CHAINCODE_AS_A_SERVICE_)/,
    reason: "the stack installs chaincode through the system chaincodes and runs it as a service",
  },
];

/** The variables that the user must not set on an orderer. */
export const ordererEnv: readonly ReservedEnv[] = [
  logLevel,
  configurationFile,
  operations,
  profiler,
  messageSize,
  { pattern: /^ORDERER_GENERAL_(CLUSTER_)?LISTEN(ADDRESS|PORT)=/, ...listens },
  { pattern: /^ORDERER_GENERAL_(TLS|CLUSTER_(CLIENT|SERVER|ROOTCAS))/, reason: tls },
  { pattern: /^ORDERER_GENERAL_LOCALMSPID=/, reason: identity, alternative: "the organisation's `mspId`" },
  { pattern: /^ORDERER_GENERAL_(LOCALMSPDIR=|BCCSP)/, reason: identity },
  { pattern: /^ORDERER_(FILELEDGER|CONSENSUS_(WAL|SNAP)DIR=)/, reason: ledger },
  {
    pattern: /^ORDERER_(GENERAL_(BOOTSTRAP|GENESIS)|ADMIN|CHANNELPARTICIPATION(_ENABLED)?=)/,
    reason: "the stack bootstraps the orderer and joins it to channels",
  },
  {
    pattern: /^ORDERER_KAFKA_(TLS|SASLPLAIN)/,
    reason: "the orderer must connect in the way that the brokers require",
    alternative: "fabric.ordering.tls",
  },
  {
    pattern: /^ORDERER_KAFKA_TOPIC/,
    reason: "too few replicas lose blocks",
    alternative: "fabric.ordering.replicas",
  },
];

/** The variables that the user must not set on ZooKeeper or Kafka. The images' start scripts do not run. */
export const javaServerEnv: readonly ReservedEnv[] = [
  {
    pattern: /^(KAFKA_HEAP_OPTS|ZK_SERVER_HEAP)=|^\w*(JAVA|JVM)\w*=.*-Xm[sx]/s,
    validated: /JAVA|JVM/,
    reason: "the heap size follows the memory limit",
    alternative: "`memory`",
  },
  {
    pattern: /^\w*JAVA\w*=.*-Dzookeeper\./s,
    reason: "ZooKeeper's system properties control durability, TLS and the commands that the gates use",
  },
  { pattern: /^\w*JAVA\w*=.*(jmxremote\.(rmi\.)?port|jdwp)/s, reason: unplannedPort },
  {
    pattern: /^(_JAVA_OPTIONS|CLASSPATH|JAVA_OPTS|\w*JVMFLAGS|JMX_?PORT|KAFKA_\w*OPTS)=/,
    reason: "the stack starts the JVM with its own command line",
    alternative: "JAVA_TOOL_OPTIONS",
  },
  {
    pattern: /^KAFKA_/,
    reason: "the broker reads only the properties file that the stack writes",
    alternative: "fabric.ordering.kafkaProperties",
  },
  { pattern: /^ZOO_/, reason: "ZooKeeper reads only the configuration file that the stack writes" },
];

/** The variables that the user must not set on CouchDB. */
export const couchdbEnv: readonly ReservedEnv[] = [
  { pattern: /^COUCHDB_(USER|PASSWORD)=/, reason: "the stack generates the account that the peer uses" },
  {
    pattern: /^(NODENAME|COUCHDB_(ARGS_FILE|INI_FILES))=|^ERL_\w*FLAGS=.*-(s?name|couch_ini)/s,
    validated: /^ERL_\w*FLAGS$/,
    reason: "CouchDB finds its databases only under its original node name and configuration",
  },
];

/** The variables that the user must not set on Fabric CA. */
export const fabricCaEnv: readonly ReservedEnv[] = [
  {
    pattern: /^(FABRIC_CA_|CA_CFG_PATH=)/,
    reason: "the stack's configuration restricts the CA to clients, and keeps its revocations",
    alternative: "a server of your own in `clientCas`",
  },
];
