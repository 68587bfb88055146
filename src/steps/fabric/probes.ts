/** The probes of a Fabric network, by quorum type. */
export const fabricProbes = {
  zookeeper: async () => (await import("./zookeeper.js")).zookeeperProbe,
  kafka: async () => (await import("./kafka.js")).kafkaProbe,
  orderer: async () => (await import("./ledger.js")).ordererProbe,
  etcdraft: async () => (await import("./raft.js")).raftProbe,
  BFT: async () => (await import("./bft.js")).bftProbe,
  peer: async () => (await import("./ledger.js")).peerProbe,
};
