import { containerOf, dataVolume, limitsOf } from "../context.js";
import type { PlannedFile, PlannedService } from "../model/service.js";
import { certificateId } from "./certificates/planned.js";
import { iniText } from "./ini.js";
import { fiscoMaterial } from "./material.js";
import { nodeConfigFile } from "./node-config.js";
import type { FiscoContext, FiscoNode } from "./types.js";

/** Name of the quorum of a chain's nodes. */
export const sealerQuorum = "fisco";

/** The node's directory in its container, as with `build_chain.sh -d`. */
export const nodeDirectory = "/data";

/** The image's own entrypoint (FISCO-BCOS tools/ci/Dockerfile). */
export const nodeProgram = ["/usr/local/bin/fisco-bcos", "-c", "config.ini"];

const mebibyte = 1024 ** 2;
const minuteMs = 60_000;

/** Plans a node's service. */
export function planNode(context: FiscoContext, node: FiscoNode, all: readonly FiscoNode[]): PlannedService {
  const { fisco, placement } = context;
  const { logs, groupId } = fisco;
  const level = fisco.agencies[node.agency]?.nodes[node.name]?.logLevel ?? logs.level;
  const dialled = all.filter(({ name }) => node.dials.includes(name));
  const log = { level, maxFileMiB: logs.maxFileSize / mebibyte };
  const keepMinutes = Math.ceil(logs.keep / minuteMs);
  const script = startScript({ folder: nodeDirectory, program: nodeProgram, keepMinutes });
  const id = certificateId.node(node.name);
  return {
    name: node.name,
    container: containerOf(context, node.name),
    owner: node.agency,
    memberId: groupId,
    role: "fisco-node",
    phase: "fisco-node",
    server: node.server,
    image: "fisco-bcos",
    command: [],
    env: {},
    hosts: {},
    volumes: [
      dataVolume(context, node.name, "data", `${nodeDirectory}/data`, {
        chain: String(fisco.chainId),
        group: String(groupId),
        agency: node.agency,
        node: node.name,
      }),
      dataVolume(context, node.name, "log", `${nodeDirectory}/log`),
    ],
    files: [
      text("config.ini", nodeConfigFile(fisco, node, dialled, log)),
      { ...text("run.sh", script), mode: "0755" },
      material("conf/ca.crt", "0644", fiscoMaterial.certificate(certificateId.chain)),
      material("conf/node.crt", "0644", fiscoMaterial.certificate(id)),
      material("conf/node.key", "0600", fiscoMaterial.key(id)),
      material("conf/node.nodeid", "0644", fiscoMaterial.nodeId(node.name)),
      material(`conf/group.${groupId}.genesis`, "0644", fiscoMaterial.genesis),
      text(`conf/group.${groupId}.ini`, groupConfigFile()),
      ...(fisco.sdkCertificate === "rsa" ? channelFiles(node) : []),
    ],
    ports: [
      placement.sharedPort("p2p", node.server, node.p2pPort),
      placement.sharedPort("channel", node.server, node.channelPort),
      placement.ownPort("rpc", node.rpcPort),
    ],
    limits: context.share(limitsOf(context, "fisco-node"), {
      server: node.server,
      role: "fisco-node",
      beside: all.filter(({ server }) => server === node.server).length,
    }),
    // SIGKILL can corrupt RocksDB (FISCO-BCOS issues 1895, 2203), so the node gets a long grace period.
    stopSeconds: 60,
    options: { entrypoint: ["/bin/sh", `${nodeDirectory}/run.sh`], workingDir: nodeDirectory },
  };
}

function channelFiles({ name, agency }: FiscoNode): PlannedFile[] {
  const id = certificateId.channelNode(name);
  const ca = certificateId.channelAuthority(agency);
  return [
    material("conf/channel_cert/ca.crt", "0644", fiscoMaterial.certificate(ca)),
    material("conf/channel_cert/node.crt", "0644", fiscoMaterial.certificate(id)),
    material("conf/channel_cert/node.key", "0600", fiscoMaterial.key(id)),
  ];
}

function text(path: string, content: string): PlannedFile {
  return { path: `${nodeDirectory}/${path}`, mode: "0644", source: { kind: "text", text: content } };
}

function material(path: string, mode: "0600" | "0644", name: string): PlannedFile {
  return { path: `${nodeDirectory}/${path}`, mode, source: { kind: "material", name } };
}

/**
 * Renders `group.N.ini`, a node's group settings, with build_chain.sh's values. It is identical on every node, because
 * enable_prepare_with_txsHash and the two `…_by_tree` settings must not differ between nodes.
 */
function groupConfigFile(): string {
  return iniText({
    consensus: {
      ttl: 2,
      min_block_generation_time: 500,
      enable_dynamic_block_size: true,
      enable_ttl_optimization: true,
      enable_prepare_with_txsHash: true,
    },
    storage: {
      type: "rocksdb",
      binary_log: false,
      cached_storage: true,
      max_capacity: 32,
      max_forward_block: 10,
    },
    tx_pool: {
      limit: 150_000,
      memory_limit: 512,
      notify_worker_num: 2,
      txs_expiration_time: 600,
    },
    sync: {
      max_block_sync_memory_size: 512,
      idle_wait_ms: 200,
      sync_block_by_tree: true,
      send_txs_by_tree: true,
      gossip_interval_ms: 1000,
      gossip_peers_number: 3,
    },
    // Any key in these sections would enable the feature.
    flow_control: {},
    sdk_allowlist: {},
  });
}

/** Options of the script that replaces the node image's entrypoint. */
interface StartScript {
  /** The node's directory, which contains config.ini. */
  readonly folder: string;
  /** Program and arguments; no shell characters. */
  readonly program: readonly string[];
  /** Age in minutes at which a log file is deleted. */
  readonly keepMinutes: number;
}

/**
 * Renders a script that runs the node and deletes old log files hourly. The node never deletes them, and can write
 * 10 to 20 GB a day (FISCO-BCOS issue 443). `exec` makes the node PID 1, so that it receives SIGTERM; the background
 * loop exits with it. `-exec rm` is used because busybox's find has no `-delete`.
 */
export function startScript({ folder, program, keepMinutes }: StartScript): string {
  return `#!/bin/sh
cd ${folder} || exit 1
while :; do
  find log -maxdepth 1 -type f -name 'log_*' -mmin +${keepMinutes} -exec rm -f {} +
  sleep 3600
done &
exec ${program.join(" ")}
`;
}
