/**
 * The files of a FISCO BCOS 3.x Air node. Keys and values are those of the same release's build_chain.sh, except as
 * listed in docs/networks/fisco-3.md.
 */

import { isOlder } from "../../../protocols/fisco/release.js";
import { endpoint } from "../../../runtime/endpoint.js";
import type { FiscoGenesisSettings } from "../changes/genesis-record.js";
import { iniText, nodeKeys } from "./ini.js";
import type { FiscoNode, FiscoPlan, NodeEndpoint } from "./types.js";

const tlsFiles = {
  ecdsa: { ca_cert: "ca.crt", node_key: "ssl.key", node_cert: "ssl.crt" },
  sm: {
    sm_ca_cert: "sm_ca.crt",
    sm_node_key: "sm_ssl.key",
    sm_node_cert: "sm_ssl.crt",
    sm_ennode_key: "sm_enssl.key",
    sm_ennode_cert: "sm_enssl.crt",
  },
};

/** Renders `config.ini`. */
export function airConfigFile(
  { version, crypto }: Pick<FiscoPlan, "version" | "crypto">,
  node: FiscoNode,
): string {
  const { listenAddress = node.address } = node;
  const since37 = <Keys>(keys: Keys) => (isOlder(version, "3.7.0") ? {} : keys);
  const defaults = {
    p2p: {
      listen_ip: listenAddress,
      listen_port: node.p2pPort,
      sm_ssl: crypto === "sm",
      nodes_path: "./",
      nodes_file: "nodes.json",
    },
    // Any key in an empty section would enable its feature.
    certificate_blacklist: {},
    certificate_whitelist: {},
    rpc: {
      listen_ip: node.rpcAddress === node.address ? listenAddress : node.rpcAddress,
      listen_port: node.rpcPort,
      thread_count: 4,
      sm_ssl: crypto === "sm",
    },
    cert: {
      ca_path: "./conf",
      ...tlsFiles[crypto ?? "ecdsa"],
      ...since37({ multi_ca_path: "multiCaPath" }),
    },
    security: { private_key_path: "conf/node.pem", ...since37({ enable_hsm: false }) },
    storage_security: { enable: false },
    consensus: { min_seal_time: 500 },
    ...since37({
      executor: { enable_dag: true, baseline_scheduler: false, baseline_scheduler_parallel: false },
    }),
    // key_page_size determines the layout of the database, so it must be the same in every version.
    storage: { data_path: "data", enable_cache: true, key_page_size: 10_240, enable_archive: false },
    txpool: { limit: 15_000, notify_worker_num: 2, txs_expiration_time: 600 },
    ...since37({ sync: { send_txs_by_tree: false, sync_block_by_tree: false, tree_width: 3 } }),
    redis: {},
    flow_control: {},
    log: {
      enable: true,
      enable_console_output: false,
      log_path: "./log",
      level: node.log.level,
      max_log_file_size: node.log.maxFileMiB,
      ...since37({ enable_rate_collector: false }),
    },
  };
  return iniText(defaults, node.config);
}

/** Renders `nodes.json`, the P2P endpoints that a node connects to. */
export function peersFile(dialled: readonly NodeEndpoint[]): string {
  return `${JSON.stringify({ nodes: dialled.map(({ address, p2pPort }) => endpoint(address, p2pPort)) })}\n`;
}

/**
 * Renders `config.genesis`. A node compares it with block 0 at every start.
 * @param sealers the weights of block 0's sealers, as [ID, weight]
 */
export function airGenesisFile(
  { version, crypto, chainId, groupId, genesis, admin = "" }: FiscoGenesisSettings,
  sealers: readonly (readonly [string, number])[],
): string {
  return iniText({
    chain: { sm_crypto: crypto === "sm", group_id: groupId, chain_id: chainId },
    consensus: {
      consensus_type: "pbft",
      block_tx_count_limit: genesis.maxTransactions,
      consensus_timeout: genesis.timeoutMs,
      leader_period: 1,
      ...nodeKeys(sealers.map(([id, weight]) => `${id}: ${weight}`)),
    },
    version: { compatibility_version: version },
    tx: { gas_limit: genesis.gasLimit },
    executor: {
      is_wasm: false,
      is_auth_check: genesis.permissionControl === true,
      auth_admin_account: admin,
      is_serial_execute: true,
    },
  });
}
