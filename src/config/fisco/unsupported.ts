import type { UnsupportedFeature } from "../errors/unsupported.js";

const node = "fisco.agencies.*.nodes.*";

/** Features of FISCO BCOS that a stack cannot have. */
export const fiscoUnsupported: readonly UnsupportedFeature[] = [
  {
    feature: "several groups in one chain",
    paths: ["fisco.groups", "fisco.agencies.*.groups", `${node}.groups`],
    remedy: "remove the key; all nodes are in the group `groupId`. Use one stack for each group",
  },
  {
    feature: "the Pro and Max architectures",
    paths: ["fisco.architecture"],
    value: /^"(pro|max)"$/i,
    remedy: "remove the key to use Air; Pro and Max need all agencies in one Tars cluster",
  },
  {
    feature: "SM (guomi) cryptography",
    paths: ["fisco.crypto", "fisco.guomi|sm|smCrypto|sm_crypto"],
    value: /^("(sm2?|gm|guomi)"|true)$/i,
    remedy: "remove the key to use ECDSA; SM certificates need TASSL",
  },
  {
    feature: "the data archive service",
    paths: ["fisco.archive"],
    value: /^true$/,
    remedy: "remove the key; the service deletes blocks that new nodes need to synchronise",
  },
  {
    feature: "a choice of storage, such as MySQL or TiKV",
    paths: ["fisco.storage|mysql", `${node}.storage|mysql`],
    remedy: "remove the key; every node uses RocksDB",
  },
  {
    feature: "storage encryption and the key manager",
    paths: ["fisco.storageSecurity|storage_security|keyManager|keyCenter"],
    remedy: "remove the key, and put the ledgers on encrypted disks with `dataDirectory`",
  },
  {
    feature: "a choice of consensus, such as rPBFT or Raft",
    paths: ["fisco.consensus|consensusType", "fisco.genesis.consensus|consensusType|consensus_type"],
    remedy: "remove the key; every chain uses PBFT",
  },
];
