/** The keys of `config.ini` that a stack file may set. */

import { closest } from "../../../config/errors/closest.js";
import type { FiscoSettings } from "../../../config/fisco/schema.js";
import { isAir, isOlder, recommendedVersion } from "../../../protocols/fisco/release.js";
import type { Rule, UpdateRule } from "../../rules/rule.js";
import { placementsOf } from "../plan/placements.js";
import type { FiscoStack } from "./subject.js";

/** Returns the entries that can have a `nodeConfig`. */
const holdersOf = (fisco: FiscoSettings) => [{ path: ["fisco"], settings: fisco }, ...placementsOf(fisco)];

/** The sections of `config.ini` that can be overridden. */
const openSections = [
  "p2p",
  "rpc",
  "consensus",
  "executor",
  "storage",
  "txpool",
  "sync",
  "flow_control",
  "log",
];

/** The reserved keys of `config.ini`, with the reason. */
const reservedKeys: readonly (readonly [RegExp, string])[] = [
  [/^(p2p|rpc)\.(listen_|nodes_|uuid|readonly)/, "the stack connects the nodes; use p2pPort and rpcPort"],
  [/ssl|^(cert|security|certificate_\w+)\./, "the stack manages TLS and the keys"],
  [/^web3_rpc\.|^rpc\.tars_/, "it opens a port without authentication"],
  [/^experimental\.|free_node|check_block_limit/, "it disables a check of transactions or nodes"],
  [/^storage_security\./, "storage encryption needs a key manager, which is not supported"],
  [
    /^storage\.(data_path|type|key_page_size|pd_|.*archive|enable_separate)/,
    "it changes where or how the ledger is stored",
  ],
  [
    /^executor\.(?!enable_dag|vm_cache_size)|^consensus\.(consensus_|block_tx|leader_|epoch_)/,
    "all nodes must agree on it; see genesis and systemConfig",
  ],
  [
    /^log\.(?!flush|format|enable_rate_collector)/,
    "the stack reads and deletes the log files; use fisco.logs",
  ],
];

/** Checks whether a key is in an open section and is not reserved. */
export const isOpenKey = (key: string): boolean =>
  openSections.includes(key.split(".")[0] ?? "") && !reservedKeys.some(([pattern]) => pattern.test(key));

export const nodeConfigKeys: Rule<FiscoStack> = {
  id: "fisco-node-config",
  severity: "error",
  holds: "`nodeConfig` must not set a reserved key or an unknown section of `config.ini`",
  source: "project rule: these keys would disconnect a node, expose it or hide its ledger",
  check({ fisco }, at) {
    if (!isAir(fisco)) return [];
    return holdersOf(fisco).flatMap(({ path, settings }) =>
      Object.keys(settings.nodeConfig ?? {}).flatMap((key) => {
        if (isOpenKey(key)) return [];
        const [, reason] = reservedKeys.find(([pattern]) => pattern.test(key)) ?? [];
        return at([...path, "nodeConfig", key], {
          message: reason ? `the key is reserved: ${reason}` : "the section is unknown or reserved",
          found: key,
          allowed: `other keys of ${openSections.join(", ")}`,
          remedy: reason ? "remove it" : "correct the section, or remove the key",
        });
      }),
    );
  },
};

/**
 * The other keys that a node reads, by the first supported release that has them (FISCO-BCOS NodeConfig.cpp,
 * GatewayConfig.cpp, BoostLogInitializer.cpp). A key that ends in `_` is a prefix.
 */
const readKeys: readonly { readonly since: string; readonly until?: string; readonly keys: string }[] = [
  {
    since: "3.2.0",
    keys: `consensus.checkpoint_timeout consensus.min_seal_time executor.vm_cache_size log.flush rpc.thread_count
      storage.cache_size storage.enable_cache txpool.limit txpool.notify_worker_num txpool.txs_expiration_time
      txpool.verify_worker_num flow_control.conn_outgoing_bw_limit flow_control.conn_outgoing_bw_limit_
      flow_control.group_outgoing_bw_limit flow_control.group_outgoing_bw_limit_ flow_control.total_outgoing_bw_limit
      flow_control.modules_without_bw_limit flow_control.stat_reporter_interval flow_control.enable_distributed_ratelimit
      flow_control.enable_distributed_ratelimit_cache flow_control.distributed_ratelimit_cache_percent`,
  },
  { since: "3.2.2", until: "3.3.0", keys: "txpool.enable_tx_sync_worker" },
  {
    since: "3.2.3",
    keys: `storage.block_cache_size storage.enable_statistics storage.max_background_jobs storage.write_buffer_size
      storage.max_write_buffer_number storage.min_write_buffer_number_to_merge`,
  },
  { since: "3.2.4", keys: "p2p.enable_rip_protocol" },
  { since: "3.2.6", until: "3.3.0", keys: "p2p.connection_warning" },
  {
    since: "3.7.3",
    keys: `consensus.pipeline_size executor.enable_dag log.enable_rate_collector log.format rpc.return_input_params
      p2p.allow_max_msg_size p2p.enable_compression p2p.session_max_read_data_size p2p.session_max_send_data_size
      p2p.session_max_send_msg_count p2p.session_recv_buffer_size p2p.thread_count storage.enable_rocksdb_blob
      sync.send_txs_by_tree sync.sync_block_by_tree sync.tree_width flow_control.enable flow_control.time_window_sec
      flow_control.enable_connect_debug_info flow_control.outgoing_allow_exceed_max_permit
      flow_control.incoming_module_msg_type_qps_limit flow_control.incoming_module_qps_limit_
      flow_control.incoming_p2p_basic_msg_type_list flow_control.incoming_p2p_basic_msg_type_qps_limit`,
  },
  { since: "3.16.0", keys: "rpc.filter_max_process_block rpc.filter_timeout" },
  {
    since: "3.17.0",
    keys: `consensus.pipeline_admission_enabled consensus.pipeline_lru_capacity consensus.pipeline_max_peers
      consensus.pipeline_per_peer_capacity p2p.handshake_timeout_ms p2p.max_concurrent_sessions p2p.max_sessions_per_ip
      p2p.max_connections_per_second p2p.max_pending_handshakes txpool.pre_store_backpressure_enabled
      txpool.pre_store_max_inflight`,
  },
];

/** Returns the keys that a release reads and that are not reserved. */
export function keysReadBy(version: string): string[] {
  return readKeys
    .filter(({ since, until }) => !isOlder(version, since) && (!until || isOlder(version, until)))
    .flatMap(({ keys }) => keys.split(/\s+/));
}

/** Without it, a release that has this key applies no other key of its section (GatewayFactory.cpp). */
const flowControlSwitch = "flow_control.enable";

export const ignoredNodeConfig: UpdateRule = {
  id: "fisco-ignored-key",
  severity: "error",
  holds: `up to version ${recommendedVersion}, \`nodeConfig\` must set only keys and values that the nodes apply`,
  source: "FISCO-BCOS NodeConfig.cpp and GatewayConfig.cpp: a node ignores other keys without a message",
  check({ settings: { fisco } }, at) {
    // A later release may have keys that the table lacks.
    if (!fisco || !isAir(fisco) || isOlder(recommendedVersion, fisco.version)) return [];
    const { version } = fisco;
    const known = keysReadBy(version);
    return holdersOf(fisco).flatMap(({ path, settings: { nodeConfig = {} } }) =>
      Object.keys(nodeConfig).flatMap((key) => {
        const [section] = key.split(".");
        const refuse = (message: string, allowed: string, remedy: string) =>
          at([...path, "nodeConfig", key], { message, found: key, allowed, remedy });
        if (!known.some((one) => (one.endsWith("_") ? key.startsWith(one) && key !== one : key === one))) {
          const [meant] = closest(key, known);
          const siblings = known.filter((one) => one.startsWith(`${section}.`));
          return refuse(
            `a node of version ${version} would ignore this key`,
            siblings.map((one) => one.replace(/_$/, "_*")).join(", ") || `no key of ${section}`,
            meant && !meant.endsWith("_") ? `write ${meant}, or remove the key` : "remove the key",
          );
        }
        if (/^ | $/.test(String(nodeConfig[key])))
          return refuse(
            "a node would ignore the spaces around this value",
            "a value that starts and ends with another character",
            "remove those spaces",
          );
        const isSwitched = flowControlSwitch in { ...fisco.nodeConfig, ...nodeConfig };
        if (section !== "flow_control" || isSwitched || !known.includes(flowControlSwitch)) return [];
        return refuse(
          "a node would ignore this key, because flow control is off by default",
          `the key together with ${flowControlSwitch}`,
          `add ${flowControlSwitch}: true to the same nodeConfig, or remove the key`,
        );
      }),
    );
  },
};
