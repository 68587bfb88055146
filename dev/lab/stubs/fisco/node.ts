import { readdirSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { type Credentials, nodeIdOf, requireCredentials, requireNodeKey } from "./certificates.js";
import { openChannel } from "./channel.js";
import { credentials, optionalFile, read } from "./files.js";
import { type Genesis, parseGenesis } from "./genesis.js";
import { groupConfig } from "./group-config.js";
import { postHandler } from "./json-rpc.js";
import { Ledger } from "./ledger.js";
import { Log } from "./log.js";
import { type NodeConfig, nodeConfig, simulatedVersion } from "./node-config.js";
import { type Dialling, listening, Peers } from "./p2p.js";
import { type Chain, handleRpcRequest } from "./rpc.js";
import { Contracts } from "./state.js";
import { RotatingGroup } from "./views.js";

/** The validated files that a node reads at startup. */
export interface NodeFiles {
  readonly config: NodeConfig;
  readonly genesis: Genesis;
  /** Settings that must match on all nodes. */
  readonly alike: string;
  readonly nodeId: string;
  readonly peer: Credentials;
  readonly channel: Credentials;
  /** Issuer of the node's channel certificate. With `check_cert_issuer`, SDK certificates need the same issuer. */
  readonly channelIssuer: string;
}

/**
 * Reads and validates a node directory.
 * @param folder the node directory, with `config.ini`, `conf/` and `data/`
 * @param configFile the argument of `-c`
 * @throws Error that names the file and the problem
 */
export function readNode(folder: string, configFile: string, now: Date): NodeFiles {
  const config = nodeConfig(read(folder, configFile));
  const conf = (name: string) => join(config.security.path, name);
  const names = {
    key: conf(config.security.key),
    certificate: conf(config.security.certificate),
    authority: conf(config.security.authority),
  };
  const peer = credentials(folder, names);
  requireNodeKey(names.key, peer.key);
  const leaf = requireCredentials({ names, ...peer }, "ec", now);
  const nodeId = nodeIdOf(names.certificate, leaf.publicKey);
  const written = optionalFile(folder, conf("node.nodeid"))?.trim();
  if (written !== undefined && written !== nodeId)
    throw new Error(`${conf("node.nodeid")}: not the id of ${names.key}, which is ${nodeId}`);
  const channelNames =
    config.channelKeys === "ec"
      ? names
      : {
          key: conf("channel_cert/node.key"),
          certificate: conf("channel_cert/node.crt"),
          authority: conf("channel_cert/ca.crt"),
        };
  const channel = config.channelKeys === "ec" ? peer : credentials(folder, channelNames);
  const channelLeaf =
    config.channelKeys === "ec" ? leaf : requireCredentials({ names: channelNames, ...channel }, "rsa", now);
  const { genesis, alike } = readGroup(folder, config);
  return { config, genesis, alike, nodeId, peer, channel, channelIssuer: channelLeaf.issuer };
}

function readGroup(
  folder: string,
  config: NodeConfig,
): { readonly genesis: Genesis; readonly alike: string } {
  const files = readdirSync(join(folder, config.groupPath)).filter((name) => name.endsWith(".genesis"));
  const [name, ...more] = files;
  if (name === undefined) throw new Error(`${config.groupPath}: contains no group.N.genesis`);
  if (more.length > 0)
    throw new Error(`${config.groupPath}: ${files.join(", ")}: the stub supports only one group`);
  const settings = name.replace(/\.genesis$/, ".ini");
  return {
    genesis: parseGenesis(name, read(folder, join(config.groupPath, name))),
    alike: groupConfig(settings, read(folder, join(config.groupPath, settings))),
  };
}

/** A running node. */
export interface RunningNode {
  readonly chain: Chain;
  /** Closes all ports. Nothing needs to be flushed, because each block is written to disk when it is committed. */
  stop(): void;
}

/** Opens the ledger and the three ports. @throws Error if the data belongs to another chain or a port is in use */
export async function startNode(folder: string, files: NodeFiles, dialling: Dialling): Promise<RunningNode> {
  const { config, genesis, nodeId } = files;
  const log = new Log(join(folder, config.log.path), config.log.level, config.log.maxBytes);
  const contracts = new Contracts(genesis.sealers);
  const ledger = new Ledger(join(folder, config.dataPath, `group${genesis.groupId}`), genesis, contracts);
  log.write(
    "info",
    `[INITIALIZER]FISCO-BCOS ${simulatedVersion} stub,nodeID=${nodeId},group=${genesis.groupId},number=${ledger.tip.number}`,
  );
  const group = new RotatingGroup(ledger, {
    nodeId,
    alike: files.alike,
    maxTransactions: genesis.maxTransactions,
    sealMs: 0,
    send: (to, payload) => peers.send(to, payload),
    log: (level, text) => log.write(level, `[g:${genesis.groupId}]${text}`),
    now: Date.now,
  });
  const peers: Peers = new Peers({
    config,
    credentials: files.peer,
    nodeId,
    log,
    dialling,
    group,
    identify: (key) => nodeIdOf("peer certificate", key),
  });
  const chain: Chain = { ...files, ledger, contracts, group, sessions: () => peers.sessions };
  const channel = await openChannel({
    listen: config.channel,
    credentials: files.channel,
    issuer: config.security.checkIssuer ? files.channelIssuer : undefined,
    log,
    answer: (request) => handleRpcRequest(chain, request),
  });
  const rpc = createServer(
    postHandler((request) => {
      log.write("info", `[RPC][${/"method"\s*:\s*"(\w+)"/.exec(request)?.[1] ?? "?"}]request`);
      return handleRpcRequest(chain, request);
    }),
  );
  await listening(rpc, config.rpc, "rpc.jsonrpc_listen_port");
  await peers.start();
  return {
    chain,
    stop() {
      peers.stop();
      channel.close();
      rpc.closeAllConnections();
      rpc.close();
      log.write("info", "[INITIALIZER]exit");
    },
  };
}
