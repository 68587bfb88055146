import { isIP } from "node:net";
import { join } from "node:path";
import { z } from "zod";
import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import { read } from "../fisco/files.js";
import { parseIni } from "../fisco/ini.js";
import { parsed } from "../fisco/json-rpc.js";
import { levels } from "../fisco/log.js";
import {
  type Check,
  flag,
  integerInRange,
  numbered,
  oneOf,
  optional,
  port,
  required,
  requireSettings,
  type Settings,
  setting,
  text,
} from "../fisco/settings.js";

/** The FISCO BCOS version that the stub reports. It always behaves like 3.16.4. */
export const simulatedVersion = process.env.STUB_VERSION ?? "3.16.4";

const ip: Check = (value) => (isIP(value) ? undefined : "is not an IP address");
const matches =
  (pattern: RegExp, what: string): Check =>
  (value) =>
    pattern.test(value) ? undefined : `is not ${what}`;
const off = oneOf("false");

/** The keys of config.ini that are validated (bcos-tool/NodeConfig.cpp). */
const configSettings: Settings = {
  p2p: { listen_ip: optional(ip), listen_port: optional(port), sm_ssl: optional(off) },
  rpc: {
    listen_ip: optional(ip),
    listen_port: optional(port),
    sm_ssl: optional(off),
    disable_ssl: optional(off),
  },
  security: { enable_hsm: optional(off) },
  storage_security: { enable: optional(off) },
  consensus: {
    min_seal_time: optional(integerInRange(1, 600_000)),
    checkpoint_timeout: optional(integerInRange(3000)),
  },
  storage: { enable_archive: optional(off) },
  txpool: {
    limit: optional(integerInRange(1)),
    notify_worker_num: optional(integerInRange(1)),
    verify_worker_num: optional(integerInRange(1)),
    txs_expiration_time: optional(integerInRange(0)),
  },
  log: { level: optional(oneOf(...levels)), max_log_file_size: optional(integerInRange(1)) },
};

const genesisSettings: Settings = {
  chain: {
    sm_crypto: required(off),
    group_id: required(text),
    chain_id: required(matches(/^[a-z\d]+$/i, "alphanumeric")),
  },
  consensus: {
    consensus_type: required(oneOf("pbft")),
    block_tx_count_limit: required(integerInRange(1)),
    leader_period: required(integerInRange(1)),
    "node.N": optional(matches(/^[\da-f]{128}(:\s*[1-9]\d*)?$/i, "a node id with a positive weight")),
  },
  version: { compatibility_version: required(matches(/^3\.[1-9]\d*(\.\d+)?$/, "a version from 3.1.0")) },
  tx: { gas_limit: optional(integerInRange(100_001)) },
  executor: {
    is_wasm: required(off),
    is_auth_check: required(flag),
    is_serial_execute: required(flag),
    auth_admin_account: optional(matches(/^((0x)?[\da-f]{40})?$/i, "an address")),
  },
};

/** Reads and validates an INI file. As upstream, unknown keys are ignored. */
function readIni(folder: string, name: string, settings: Settings) {
  const ini = parseIni(name, read(folder, name));
  const known = Object.entries(settings).map(([section, keys]) => {
    const values = [...(ini.get(section) ?? [])].filter(([key]) => key.replace(/\.\d+$/, ".N") in keys);
    return [section, new Map(values)] as const;
  });
  requireSettings(name, new Map(known), settings);
  return ini;
}

/** Reads config.ini and nodes.json. Paths are relative to the node directory. @throws Error with one finding per line */
export function readConfig(folder: string, name: string) {
  const ini = readIni(folder, name, configSettings);
  const value = (section: string, key: string, fallback: string) => setting(ini, section, key, fallback);
  const listener = (section: string, fallback: string) => ({
    ip: value(section, "listen_ip", "0.0.0.0"),
    port: Number(value(section, "listen_port", fallback)),
  });
  const certificate = (key: string, fallback: string) =>
    join(value("cert", "ca_path", "./"), value("cert", key, fallback));
  const listed = (section: string, prefix: string) =>
    numbered(ini, section, prefix).map((id) => id.toLowerCase());
  return {
    p2p: listener("p2p", "30300"),
    rpc: listener("rpc", "20200"),
    peers: readPeers(
      folder,
      join(value("p2p", "nodes_path", "./"), value("p2p", "nodes_file", "nodes.json")),
    ),
    maxNodes: Number.POSITIVE_INFINITY,
    blacklist: listed("certificate_blacklist", "crl"),
    whitelist: listed("certificate_whitelist", "cal"),
    tls: {
      key: certificate("node_key", "ssl.key"),
      certificate: certificate("node_cert", "ssl.crt"),
      authority: certificate("ca_cert", "ca.crt"),
    },
    nodeKey: value("security", "private_key_path", "node.pem"),
    sealMs: Number(value("consensus", "min_seal_time", "500")),
    dataPath: value("storage", "data_path", "data/group0"),
    log: {
      path: value("log", "log_path", "log"),
      level: levels.find((level) => level === value("log", "level", "info")) ?? "info",
      maxBytes: Number(value("log", "max_log_file_size", "1024")) * 1024 ** 2,
    },
  };
}

function readPeers(folder: string, name: string): string[] {
  const { data } = z.object({ nodes: z.array(z.string()).default([]) }).safeParse(parsed(read(folder, name)));
  if (!data) throw new Error(`${name}: unable to parse p2p connected nodes json`);
  for (const endpoint of data.nodes) {
    const [, host = "", digits = ""] = /^\[?(.*?)\]?:(\d+)$/.exec(endpoint) ?? [];
    const problem = (host === "localhost" ? undefined : ip(host)) ?? port(digits);
    if (problem !== undefined) throw new Error(`${name}: the host is invalid, host=${endpoint} ${problem}`);
  }
  return [...new Set(data.nodes)];
}

export type Genesis = ReturnType<typeof readGenesis>;

/** Reads config.genesis. @throws Error with one finding per line */
export function readGenesis(folder: string, name: string) {
  const ini = readIni(folder, name, genesisSettings);
  const sealers = numbered(ini, "consensus", "node")
    .map((line) => line.toLowerCase().split(":"))
    .map(([nodeID = "", weight = "1"]) => ({ nodeID, weight: Number(weight) }))
    .sort((one, other) => (one.nodeID < other.nodeID ? -1 : 1));
  if (sealers.length === 0) throw new Error(`${name}: Must set sealerList!`);
  const version = setting(ini, "version", "compatibility_version");
  if (versionNumber(version) > versionNumber(simulatedVersion))
    throw new Error(`The genesis compatibilityVersion is ${version}, high than support maxVersion`);
  const admin = setting(ini, "executor", "auth_admin_account");
  const authCheck = setting(ini, "executor", "is_auth_check") === "true";
  if (authCheck && admin === "") throw new Error(`${name}: executor.auth_admin_account is null`);
  const settings = {
    chainId: setting(ini, "chain", "chain_id"),
    groupId: setting(ini, "chain", "group_id"),
    maxTransactions: Number(setting(ini, "consensus", "block_tx_count_limit")),
    leaderPeriod: Number(setting(ini, "consensus", "leader_period")),
    gasLimit: Number(setting(ini, "tx", "gas_limit", "3000000000")),
    serial: setting(ini, "executor", "is_serial_execute") === "true",
    version,
    authCheck,
    admin,
    sealers,
  };
  const mark = JSON.stringify(settings);
  return { ...settings, mark, hash: `0x${sha256(mark)}` };
}

/** Returns a version as upstream encodes it: one byte each for major, minor and patch, and a zero byte. */
export function versionNumber(version: string): number {
  const [major = 0, minor = 0, patch = 0] = version.split(".").map(Number);
  return (major << 24) + (minor << 16) + (patch << 8);
}
