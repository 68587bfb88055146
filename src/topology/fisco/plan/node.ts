import { isAir, nodeDirectory } from "../../../protocols/fisco/release.js";
import { containerOf, dataVolume, inDirectory, limitsOf } from "../../plan/context.js";
import type { PlannedFile, PlannedService } from "../../plan/model/service.js";
import { allNamed, servicesOn } from "../../plan/services-on.js";
import { airConfigFile, peersFile } from "./air-files.js";
import { certificateId, trustedId } from "./certificates/planned.js";
import { iniText } from "./ini.js";
import { fiscoMaterial } from "./material.js";
import { nodeConfigFile } from "./node-config.js";
import { nodeKind } from "./roles.js";
import type { FiscoContext, FiscoNode, FiscoPlan, NodeEndpoint } from "./types.js";

/** Name of the quorum of a chain's nodes. */
export const sealerQuorum = "fisco";

/** The node's path, as in upstream's image (FISCO-BCOS tools/ci/Dockerfile). */
export const nodeBinary = "/usr/local/bin/fisco-bcos";

/** The settings that determine a node's files. */
export type NodeChain = Pick<FiscoPlan, "version" | "crypto" | "chainId" | "groupId" | "sdkCertificate">;

/** Returns the node's command line, which runs in {@link nodeDirectory}. */
export function nodeProgram(chain: Pick<NodeChain, "version" | "groupId">): string[] {
  return [nodeBinary, "-c", "config.ini", ...(isAir(chain) ? ["-g", genesisPath(chain)] : [])];
}

/** Returns the path of the genesis file in {@link nodeDirectory}. */
export function genesisPath(chain: Pick<NodeChain, "version" | "groupId">): string {
  return isAir(chain) ? "config.genesis" : `conf/group.${chain.groupId}.genesis`;
}

const minuteMs = 60_000;

/** Plans a node's service. */
export function planNode(context: FiscoContext, chain: FiscoPlan, node: FiscoNode): PlannedService {
  const { fisco, placement } = context;
  const { role, image } = nodeKind(chain);
  const keepMinutes = Math.ceil(fisco.logs.keep / minuteMs);
  const script = startScript({ folder: nodeDirectory, program: nodeProgram(chain), keepMinutes });
  const ledger = dataVolume(context, node.name, "data", `${nodeDirectory}/data`, {
    chain: String(chain.chainId),
    group: String(chain.groupId),
    agency: node.agency,
    node: node.name,
  });
  return {
    name: node.name,
    container: containerOf(context, node.name),
    owner: node.agency,
    ...(isAir(chain) ? {} : { memberId: Number(chain.groupId) }),
    role,
    phase: "fisco-node",
    server: node.server,
    image,
    command: [],
    env: {},
    hosts: {},
    volumes: [
      inDirectory(ledger, node.dataDirectory),
      dataVolume(context, node.name, "log", `${nodeDirectory}/log`),
    ],
    files: [
      ...networkFiles(
        chain,
        node,
        node.dials.flatMap((name) => allNamed(chain.nodes, name)),
      ),
      { ...text("run.sh", script), mode: "0755" },
      ...(isAir(chain) ? airKeyFiles(chain, node) : keyFiles(node)),
      material("conf/node.nodeid", "0644", fiscoMaterial.nodeId(node.name)),
      material(genesisPath(chain), "0644", fiscoMaterial.genesis),
      ...(isAir(chain) ? [] : [text(`conf/group.${chain.groupId}.ini`, groupConfigFile())]),
      ...(!isAir(chain) && chain.sdkCertificate === "rsa" ? channelFiles(node) : []),
    ],
    ports: [
      placement.sharedPort("p2p", node.server, node.p2pPort),
      ...(isAir(chain)
        ? [placement.sharedPort("rpc", node.server, node.rpcPort)]
        : [
            placement.sharedPort("channel", node.server, node.channelPort),
            placement.ownPort("rpc", node.rpcPort),
          ]),
    ],
    limits: context.share(limitsOf(context, role), {
      server: node.server,
      role,
      beside: servicesOn(chain.nodes, node.server).length,
    }),
    // SIGKILL can corrupt RocksDB (FISCO-BCOS issues 1895, 2203), so the node gets a long grace period.
    stopSeconds: 60,
    options: { entrypoint: ["/bin/sh", `${nodeDirectory}/run.sh`], workingDir: nodeDirectory },
  };
}

/** Returns the files that hold a node's own endpoints and those of the nodes that it dials. */
export function networkFiles(
  chain: NodeChain,
  node: FiscoNode,
  dialled: readonly NodeEndpoint[],
): TextFile[] {
  return isAir(chain)
    ? [text("config.ini", airConfigFile(chain, node)), text("nodes.json", peersFile(dialled))]
    : [text("config.ini", nodeConfigFile(chain, node, dialled))];
}

function airKeyFiles(chain: FiscoPlan, { name, agency }: FiscoNode): PlannedFile[] {
  const prefix = chain.crypto === "sm" ? "conf/sm_" : "conf/";
  const pair = (file: string, id: string) => [
    material(`${prefix}${file}.crt`, "0644", fiscoMaterial.certificate(id)),
    material(`${prefix}${file}.key`, "0600", fiscoMaterial.key(id)),
  ];
  const own = certificateId.tls(name);
  return [
    material(`${prefix}ca.crt`, "0644", fiscoMaterial.certificate(trustedId(chain, agency))),
    ...pair("ssl", own),
    ...(chain.crypto === "sm" ? pair("enssl", certificateId.encryption(own)) : []),
    material("conf/node.pem", "0600", fiscoMaterial.key(certificateId.node(name))),
  ];
}

function keyFiles({ name }: FiscoNode): PlannedFile[] {
  return [
    material("conf/ca.crt", "0644", fiscoMaterial.certificate(certificateId.chain)),
    material("conf/node.crt", "0644", fiscoMaterial.certificate(certificateId.node(name))),
    material("conf/node.key", "0600", fiscoMaterial.key(certificateId.node(name))),
  ];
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

type TextFile = PlannedFile & { readonly source: { readonly kind: "text" } };

function text(path: string, content: string): TextFile {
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
 * Renders the script that runs a node. `exec` makes the node PID 1, so that it receives SIGTERM; the loops exit with it.
 *
 * - The node never deletes its log files, and can write 10 to 20 GB a day (FISCO-BCOS issue 443). `-exec rm` is used
 *   because busybox's find has no `-delete`.
 * - The node logs either to files or, in 3.x, to standard output. The second loop copies new lines to the container's log.
 * - The node dials when it starts, and then every 10 s. A new node therefore waits until the nodes that it dials listen.
 */
export function startScript({ folder, program, keepMinutes }: StartScript): string {
  return `#!/bin/sh
cd ${folder} || exit 1
while :; do
  find log -maxdepth 1 -type f -name 'log_*' -mmin +${keepMinutes} -exec rm -f {} +
  sleep 3600
done &
touch started
while sleep 1; do
  for latest in log/log_*; do :; done
  [ -z "$open" ] || cat <&3
  if [ "$latest" != "$open" ] && [ -f "$latest" ] && ! [ started -nt "$latest" ]; then exec 3<"$latest"; open=$latest; fi
done &
[ -n "$(ls data)" ] || timeout 9 bash -c 'for peer in $(grep -hosE "([0-9]+[.]){3}[0-9]+:[0-9]+" nodes.json config.ini); do
  until : <"/dev/tcp/\${peer/://}"; do sleep 0.1; done
done' 2>/dev/null
exec ${program.join(" ")}
`;
}
