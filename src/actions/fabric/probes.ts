/** The probes of a Fabric network, by quorum type. */
export const fabricProbes = {
  zookeeper: async () => (await import("./probes/zookeeper.js")).zookeeperProbe,
  kafka: async () => (await import("./kafka/kafka.js")).kafkaProbe,
  orderer: async () => (await import("./probes/ledger.js")).ordererProbe,
  etcdraft: async () => (await import("./probes/raft.js")).raftProbe,
  BFT: async () => (await import("./probes/bft.js")).bftProbe,
  peer: async () => (await import("./probes/ledger.js")).peerProbe,
};
