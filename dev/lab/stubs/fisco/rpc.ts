import { X509Certificate } from "node:crypto";
import { z } from "zod";
import { precompiled } from "./abi.js";
import { type Credentials, commonName } from "./certificates.js";
import type { Genesis } from "./genesis.js";
import type { Refusal } from "./group.js";
import { parsed, RpcError } from "./json-rpc.js";
import type { Ledger } from "./ledger.js";
import { type NodeConfig, simulatedVersion } from "./node-config.js";
import type { Session } from "./p2p.js";
import { isQuorum, observersOf, sealersOf, toleratedFailures } from "./quorum.js";
import { decodeTransaction } from "./rlp-transaction.js";
import { type Contracts, type Outcome, statuses } from "./state.js";
import type { RotatingGroup } from "./views.js";

/** The node state that RPC methods read. */
export interface Chain {
  readonly nodeId: string;
  readonly config: NodeConfig;
  readonly genesis: Genesis;
  readonly peer: Credentials;
  readonly ledger: Ledger<Outcome>;
  readonly contracts: Contracts;
  readonly group: RotatingGroup;
  readonly sessions: () => readonly Session[];
}

const request = z.object({
  method: z.string(),
  params: z.array(z.unknown()).default([]),
  id: z.union([z.number(), z.string(), z.null()]).default(1),
});
const callArgument = z.object({ from: z.string().min(1), to: z.string(), data: z.string().default("0x") });

const hex = (value: number) => `0x${value.toString(16)}`;

type Method = (chain: Chain, params: readonly unknown[]) => unknown;

/** Methods that do not check the group id, and that an unregistered node answers. */
const nodeMethods: Readonly<Record<string, Method>> = {
  getClientVersion: (chain) => ({
    "Build Time": "",
    "Build Type": "stub",
    "Chain Id": String(chain.config.chainId),
    "FISCO-BCOS Version": `${simulatedVersion}-stand-in`,
    "Git Branch": "",
    "Git Commit Hash": "",
    "Supported Version": chain.config.supportedVersion,
  }),
  getGroupList: ({ group, genesis }) => (group.registered ? [genesis.groupId] : []),
  getNodeInfo: ({ nodeId, config, peer }) => {
    const { issuer, subject } = new X509Certificate(peer.certificate);
    const endpoint = `${config.p2p.ip}:${config.p2p.port}`;
    return describe({ id: nodeId, endpoint, agency: commonName(issuer), node: commonName(subject) });
  },
  getNodeIDList: (chain) => [chain.nodeId, ...chain.sessions().map(({ id }) => id)],
  getPeers: (chain) => chain.sessions().map(describe),
};

function describe({ id, endpoint, agency, node }: Session) {
  return { Agency: agency, IPAndPort: endpoint, Node: node, NodeID: id, Topic: [] };
}

/** Group methods. The first parameter is the group id, which the caller validates. */
const groupMethods: Readonly<Record<string, Method>> = {
  getBlockNumber: ({ ledger }) => hex(ledger.tip.number),
  getPbftView: ({ group }) => hex(group.view),
  getSealerList: ({ ledger }) => sealersOf(ledger.members),
  getObserverList: ({ ledger }) => observersOf(ledger.members),
  getGroupPeers: ({ ledger }) => [...sealersOf(ledger.members), ...observersOf(ledger.members)],
  getSyncStatus,
  getConsensusStatus,
  getPendingTxSize: ({ group }) => hex(group.waiting),
  getBlockHashByNumber: ({ ledger }, [desired]) => {
    const found = ledger.hashAt(Number(desired));
    if (found === undefined) throw new RpcError(-40004, "BlockNumber does not exist");
    return found;
  },
  getBlockByNumber: ({ ledger }, [number, withTransactions]) => {
    const found = ledger.summaryAt(Number(number));
    if (withTransactions !== false) throw new RpcError(-32602, "the stub returns only transaction hashes");
    if (!found) throw new RpcError(-40004, "BlockNumber does not exist");
    const { parent = `0x${"0".repeat(64)}`, timestamp, ...rest } = found;
    return { ...rest, number, parentHash: parent, timestamp: hex(timestamp) };
  },
  getTotalTransactionCount: ({ ledger }) => ({
    blockNumber: hex(ledger.tip.number),
    failedTxSum: hex([...ledger.receipts.values()].filter(({ outcome }) => outcome.status !== "None").length),
    txSum: hex(ledger.receipts.size),
  }),
  sendRawTransaction,
  getTransactionReceipt,
  call: ({ ledger, contracts }, [argument]) => {
    const { to, data } = callArgument.parse(argument);
    const { status, output } = contracts.call(to.toLowerCase(), data);
    return { currentBlockNumber: hex(ledger.tip.number), output, status: statuses[status] };
  },
};

/** Upstream's names of the reasons to refuse a transaction (libtxpool/TxPool.cpp). */
const refusals: Readonly<Record<Refusal, string>> = {
  known: "TransactionAlreadyKown",
  "nonce in pool": "TxPoolNonceCheckFail",
  "nonce in ledger": "TransactionNonceCheckFail",
  "block limit": "BlockLimitCheckFailed",
};

function sendRawTransaction({ group, config, genesis }: Chain, [raw]: readonly unknown[]): string {
  const refused = (reason: string) => new RpcError(-32603, `INTERNAL_ERROR: : ${reason}`);
  let decoded: ReturnType<typeof decodeTransaction>;
  try {
    decoded = decodeTransaction(String(raw));
  } catch (error) {
    throw refused(`invalid rc2 transaction format, ${error instanceof Error ? error.message : error}`);
  }
  const { chainId, groupId, ...content } = decoded;
  if (chainId !== config.chainId) throw refused("InvalidChainId");
  if (groupId !== genesis.groupId) throw refused("InvalidGroupId");
  const refusal = group.submit(content);
  if (refusal) throw refused(refusals[refusal]);
  return content.hash;
}

function getTransactionReceipt({ ledger }: Chain, [hash]: readonly unknown[]) {
  const receipt = ledger.receipts.get(String(hash));
  if (!receipt) return null;
  const { transaction, block, index, outcome } = receipt;
  return {
    blockHash: block.hash,
    blockNumber: hex(block.number),
    contractAddress: outcome.contractAddress ?? precompiled(0),
    from: transaction.from,
    gasUsed: "0x0",
    input: transaction.data,
    logs: [],
    logsBloom: `0x${"0".repeat(512)}`,
    output: outcome.output,
    remainGas: "0x0",
    root: `0x${"0".repeat(64)}`,
    status: statuses[outcome.status],
    statusMsg: outcome.status,
    to: transaction.to || precompiled(0),
    transactionHash: transaction.hash,
    transactionIndex: hex(index),
  };
}

function getSyncStatus({ nodeId, ledger, group }: Chain) {
  const { number, hash } = ledger.tip;
  const peers = [...group.peers].map(([id, peer]) => ({
    blockNumber: peer.number,
    genesisHash: ledger.genesis.hash,
    latestHash: peer.hash,
    nodeId: id,
  }));
  const { highest } = group;
  return {
    blockNumber: number,
    genesisHash: ledger.genesis.hash,
    isSyncing: highest.number > number,
    knownHighestNumber: highest.number,
    knownLatestHash: highest.hash,
    latestHash: hash,
    nodeId,
    peers,
    protocolId: 65545,
    txPoolSize: String(group.waiting),
  };
}

function getConsensusStatus({ nodeId, ledger, group, genesis: { groupId } }: Chain) {
  const sealers = sealersOf(ledger.members);
  const { number, hash } = ledger.tip;
  const live = group.liveSealers;
  const stuck = !isQuorum(ledger.members, live);
  return [
    {
      accountType: sealers.includes(nodeId) ? 1 : 0,
      allowFutureBlocks: true,
      cfgErr: false,
      connectedNodes: group.peers.size,
      consensusedBlockNumber: number + 1,
      currentView: group.view,
      groupId,
      highestblockHash: hash,
      highestblockNumber: number,
      leaderFailed: stuck,
      max_faulty_leader: toleratedFailures(sealers.length),
      nodeId,
      nodeNum: sealers.length,
      node_index: sealers.indexOf(nodeId),
      omitEmptyBlock: true,
      protocolId: 65544,
      ...Object.fromEntries(sealers.map((id, index) => [`sealer.${index}`, id])),
      toView: stuck ? group.view + 1 : group.view,
    },
    live.map((id) => ({ nodeId: id, view: id === nodeId ? group.view : (group.peers.get(id)?.view ?? 0) })),
  ];
}

/** Handles one JSON-RPC request, including malformed ones. */
export function handleRpcRequest(chain: Chain, text: string): string {
  const read = request.safeParse(parsed(text));
  const id = read.success ? read.data.id : null;
  try {
    if (!read.success) throw new RpcError(-32700, "JSON_PARSE_ERROR: The JSON-Object is not JSON-Valid");
    const { method, params } = read.data;
    const plain = Object.hasOwn(nodeMethods, method) ? nodeMethods[method] : undefined;
    if (plain) return JSON.stringify({ id, jsonrpc: "2.0", result: plain(chain, params) });
    const inGroup = Object.hasOwn(groupMethods, method) ? groupMethods[method] : undefined;
    if (!inGroup)
      throw new RpcError(
        -32601,
        "METHOD_NOT_FOUND: The method being requested is not available on this server",
      );
    const [group, ...rest] = params;
    if (group !== chain.genesis.groupId) throw new RpcError(-40001, "GroupID does not exist");
    // Upstream's Rpc::checkRequest, which getPendingTxSize does not call.
    if (!chain.group.registered && method !== "getPendingTxSize")
      throw new RpcError(-40009, "Don't send request to this node who doesn't belong to the group");
    return JSON.stringify({ id, jsonrpc: "2.0", result: inGroup(chain, rest) });
  } catch (error) {
    return (error instanceof RpcError ? error : new RpcError(-32602, "INVALID_PARAMS")).response(id);
  }
}
