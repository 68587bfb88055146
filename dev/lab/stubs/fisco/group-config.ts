import { parseIni } from "./ini.js";
import { flag, integerInRange, oneOf, optional, requireSettings, type Settings } from "./settings.js";

/** Keys of group.N.ini. All have defaults. */
const settings: Settings = {
  consensus: {
    ttl: optional(integerInRange(1, 255)),
    min_block_generation_time: optional(integerInRange(0, 60000)),
    enable_dynamic_block_size: optional(flag),
    enable_ttl_optimization: optional(flag),
    enable_prepare_with_txsHash: optional(flag),
  },
  storage: {
    type: optional(oneOf("rocksdb")),
    max_capacity: optional(integerInRange(1)),
    max_forward_block: optional(integerInRange(1)),
    binary_log: optional(flag),
    cached_storage: optional(flag),
  },
  tx_pool: {
    limit: optional(integerInRange(1)),
    memory_limit: optional(integerInRange(1)),
    notify_worker_num: optional(integerInRange(1, 1000)),
    txs_expiration_time: optional(integerInRange(1)),
  },
  sync: {
    max_block_sync_memory_size: optional(integerInRange(32)),
    idle_wait_ms: optional(integerInRange(1)),
    sync_block_by_tree: optional(flag),
    send_txs_by_tree: optional(flag),
    gossip_interval_ms: optional(integerInRange(1)),
    gossip_peers_number: optional(integerInRange(1)),
  },
  flow_control: {
    limit_req: optional(integerInRange(1)),
    outgoing_bandwidth_limit: optional(integerInRange(1)),
  },
  // Upstream accepts public_key.N here. The stub cannot enforce an allowlist, so it rejects the key.
  sdk_allowlist: {},
};

/** Settings of group.N.ini that must match on all nodes of a group. */
const mustMatchSettings = [
  ["consensus", "enable_prepare_with_txsHash", "true"],
  ["sync", "sync_block_by_tree", "true"],
  ["sync", "send_txs_by_tree", "true"],
] as const;

/**
 * Checks group.N.ini.
 * @returns the settings that must match on all nodes, as one string for comparison
 * @throws Error with one finding per line
 */
export function groupConfig(name: string, file: string): string {
  const ini = parseIni(name, file);
  requireSettings(name, ini, settings);
  return mustMatchSettings
    .map(([section, key, fallback]) => `${section}.${key}=${ini.get(section)?.get(key) ?? fallback}`)
    .join(" ");
}
