import type { UnsupportedFeature } from "../errors/unsupported.js";

const node = "fisco.agencies.*.nodes.*";
const nodeConfigRemedy =
  "write SECTION.KEY in `fisco.nodeConfig`, or in a node's, e.g. `nodeConfig: { txpool.limit: 30000, consensus.min_seal_time: 200 }`";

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
    remedy: "remove the key to use Air; upstream recommends it for new chains, and has removed Max",
  },
  {
    feature: "other switches for SM (guomi) cryptography",
    paths: ["fisco.crypto", "fisco.guomi|sm|smCrypto|sm_crypto|smSsl|sm_ssl"],
    value: /^("(sm2|gm|guomi)"|true)$/i,
    remedy: "write `crypto: sm`, which selects SM for the chain, P2P and RPC together",
  },
  {
    feature: "the data archive service",
    paths: ["fisco.archive"],
    value: /^true$/,
    remedy:
      "remove the key, and use npx consortium backup. The service saves no state, and deletes blocks that new nodes need, over HTTP without a login",
  },
  {
    feature: "a choice of storage, such as MySQL or TiKV",
    paths: ["fisco.storage|mysql", `${node}.storage|mysql`],
    remedy:
      "remove the key; every node uses RocksDB, and upstream has removed TiKV. Tune it in `nodeConfig`, as storage.KEY",
  },
  {
    feature: "key escrow",
    paths: ["fisco.keyEscrow"],
    remedy:
      "remove the key; the encrypted state holds all keys, and npx consortium sdk exports those of applications",
  },
  {
    feature: "storage encryption and the key manager",
    paths: ["fisco.storageSecurity|storage_security|keyManager|keyCenter"],
    remedy: "remove the key, and put the ledgers on encrypted disks with `dataDirectory`",
  },
  {
    feature: "a choice of consensus, such as rPBFT or Raft",
    paths: ["fisco.consensus|consensusType", "fisco.genesis.consensus|consensusType|consensus_type"],
    remedy: "remove the key; every chain uses PBFT. Tune it in `nodeConfig`, as consensus.KEY",
  },
  {
    feature: "keys of `config.ini` outside `nodeConfig`",
    paths: [
      "fisco.*",
      "fisco.genesis|systemConfig|logs.*",
      "fisco.agencies.*.*",
      `${node}.*`,
      "overrides.*.env.*",
    ],
    key: /^(p2p|rpc|consensus|executor|storage|txpool|sync|flow_?control)(\..+)?$|^log\.|^(config|ini|config[._]?ini|min_?seal_?time)$/i,
    remedy: nodeConfigRemedy,
  },
  {
    feature: "`nodeConfig` for an agency or a role",
    paths: ["fisco.agencies.*.nodeConfig", "overrides.*.nodeConfig"],
    remedy: nodeConfigRemedy,
  },
  {
    feature: "sections as maps in `nodeConfig`",
    paths: ["fisco.nodeConfig.*", `${node}.nodeConfig.*`],
    value: /^\{/,
    remedy: nodeConfigRemedy,
  },
];
