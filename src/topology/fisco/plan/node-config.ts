import { endpoint } from "../../../runtime/endpoint.js";
import { iniText, nodeKeys } from "./ini.js";
import type { FiscoNode, FiscoPlan } from "./types.js";

/**
 * Renders a 2.9 node's `config.ini`. Every value is explicit, so that nothing depends on a version's defaults.
 * @param dialled the nodes that this node connects to
 */
export function nodeConfigFile(
  chain: Pick<FiscoPlan, "version" | "chainId" | "sdkCertificate">,
  node: Pick<
    FiscoNode,
    "address" | "listenAddress" | "p2pPort" | "channelPort" | "rpcAddress" | "rpcPort" | "log"
  >,
  dialled: readonly Pick<FiscoNode, "address" | "p2pPort">[],
): string {
  // Supported since 2.9.1 (FISCO-BCOS libinitializer/RPCInitializer.cpp).
  const threads = chain.version === "2.9.0" ? {} : { channel_thread_count: 8, jsonrpc_thread_count: 8 };
  return iniText({
    rpc: {
      channel_listen_ip: node.listenAddress ?? node.address,
      channel_listen_port: node.channelPort,
      jsonrpc_listen_ip: node.rpcAddress,
      jsonrpc_listen_port: node.rpcPort,
      // Groups are defined by the stack. A group created by RPC would be unmanaged.
      disable_dynamic_group: true,
      ...threads,
    },
    p2p: {
      listen_ip: node.listenAddress ?? node.address,
      listen_port: node.p2pPort,
      peers_param_limit: 10,
      max_nodes_limit: 100,
      enable_compress: true,
      ...nodeKeys(dialled.map((peer) => endpoint(peer.address, peer.p2pPort))),
    },
    // Any key in these sections would enable the feature.
    certificate_blacklist: {},
    certificate_whitelist: {},
    group: {
      group_data_path: "data/",
      group_config_path: "conf/",
    },
    network_security: {
      data_path: "conf/",
      key: "node.key",
      cert: "node.crt",
      ca_cert: "ca.crt",
      ca_path: "",
      check_cert_issuer: true,
    },
    storage_security: {
      enable: false,
      key_manager_ip: "",
      key_manager_port: "",
      cipher_data_key: "",
    },
    chain: {
      id: chain.chainId,
      sm_crypto: false,
      sm_crypto_channel: false,
      rsa_crypto_channel: chain.sdkCertificate === "rsa",
    },
    compatibility: { supported_version: chain.version },
    log: {
      enable: true,
      log_path: "./log",
      enable_statistic: false,
      stat_flush_interval: 60,
      level: node.log.level,
      max_log_file_size: node.log.maxFileMiB,
      flush: true,
    },
    flow_control: {},
  });
}
