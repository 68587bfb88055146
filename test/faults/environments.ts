/** Descriptions of the test environments. */
export const environmentDescriptions = {
  kafka: "Fabric on Kafka, 4 hosts",
  raft: "Fabric on Raft, 4 hosts",
  drills: "Fabric on Raft with retained data and no registry, 4 hosts",
  small: "Fabric on Raft, 2 hosts",
  onePeer: "Fabric on Raft with one peer and frequent snapshots, 2 hosts",
  couchdb: "Fabric on Raft with CouchDB, 4 hosts",
  fabric24: "Fabric 2.4 on Raft with four orderers and retained data, 4 hosts",
  previousRelease: "Fabric, deployed by the previous release, 4 hosts",
  bft: "Fabric 3.1 on BFT, 4 hosts",
  kafkaTls: "Fabric on Kafka with TLS and retained data, 5 hosts",
  raftKept: "Fabric on Raft with retained data, 2 hosts",
  signer: "Fabric on Raft with SoftHSM, Vault and Fabric CA, 2 hosts",
  partners: "Fabric with several owners, 3 hosts and a cluster of 1 node",
  fisco: "FISCO BCOS 3.x Air, 6 hosts",
  fiscoSm: "FISCO BCOS 3.x Air with SM cryptography, 6 hosts",
  fisco2: "FISCO BCOS 2.9 stubs, 4 hosts",
  wefe: "a WeFe union with FISCO BCOS 2.9 and one member, 2 hosts",
  wefeLarge: "a WeFe union with FISCO BCOS 2.9, two members and a database server, 4 hosts",
  kubernetes: "Fabric on Raft with CouchDB, a cluster of 3 nodes",
  kubernetesRaft: "Fabric on Raft, a cluster of 3 nodes",
  kubernetesFabric24: "Fabric 2.4 on Raft, a cluster of 3 nodes",
  kubernetesSmall: "Fabric on Raft, a cluster of 1 node",
  kubernetesKafka: "Fabric on Kafka with TLS and retained data, a cluster of 4 nodes",
} as const;

export type EnvironmentName = keyof typeof environmentDescriptions;
