import { createPublicKey, type KeyObject } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, statSync } from "node:fs";
import { createServer } from "node:net";
import { resolve } from "node:path";
import { nodeIdOf } from "../fisco/certificates.js";
import { credentials, read } from "../fisco/files.js";
import { Ledger } from "../fisco/ledger.js";
import { Log } from "../fisco/log.js";
import { Peers } from "../fisco/p2p.js";
import { readConfig, readGenesis } from "./config.js";
import { openRpc } from "./server.js";
import { Contracts } from "./state.js";
import { AirGroup } from "./views.js";

/**
 * Starts the node of a directory. Each block is on disk when it is committed, so the process may end at any time.
 * @throws Error if a file is invalid, the data is in use or belongs to another chain, or a port is in use
 */
export async function startNode(folder: string, configFile: string, genesisFile: string): Promise<void> {
  const config = readConfig(folder, configFile);
  const log = new Log(resolve(folder, config.log.path), config.log.level, config.log.maxBytes);
  const genesis = readGenesis(folder, genesisFile);
  const nodeId = nodeIdOf(config.nodeKey, createPublicKey(read(folder, config.nodeKey)));
  const tls = credentials(folder, config.tls);
  const data = resolve(folder, config.dataPath);
  await lock(data);
  const contracts = new Contracts(genesis);
  const ledger = new Ledger(data, genesis, contracts);
  const group = new AirGroup(ledger, genesis.leaderPeriod, {
    nodeId,
    alike: "",
    maxTransactions: genesis.maxTransactions,
    sealMs: config.sealMs,
    send: (to, payload) => peers.send(to, payload),
    log: (level, text) => log.write(level, text),
    now: Date.now,
  });
  const peers: Peers = new Peers({
    config,
    credentials: tls,
    nodeId,
    log,
    dialling: "with jitter",
    group,
    identify: p2pIdOf,
  });
  await peers.start();
  await openRpc({ nodeId, genesis, ledger, contracts, group, peers }, config.rpc, tls, log);
}

/** The P2P id is the RSA modulus, or the point of an EC key. */
function p2pIdOf(key: KeyObject): string {
  const { n = "", x = "", y = "" } = key.export({ format: "jwk" });
  return [n, x, y].map((part) => Buffer.from(part, "base64url").toString("hex")).join("");
}

/** Node cannot lock files. An abstract socket also ends with the process, but is local to a network namespace. */
async function lock(data: string): Promise<void> {
  mkdirSync(data, { recursive: true });
  const { dev, ino } = statSync(data);
  await once(createServer().listen(`\0fisco-bcos-${dev}-${ino}`), "listening").catch(() => {
    throw new Error(
      `open rocksDB failed, IO error: While lock file: ${data}/LOCK: Resource temporarily unavailable`,
    );
  });
}
