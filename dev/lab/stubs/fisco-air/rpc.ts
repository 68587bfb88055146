import { once } from "node:events";
import { z } from "zod";
import { keccak } from "../fisco/abi.js";
import type { Refusal } from "../fisco/group.js";
import { parsed, RpcError } from "../fisco/json-rpc.js";
import type { Ledger, Receipt } from "../fisco/ledger.js";
import type { Peers } from "../fisco/p2p.js";
import { observersOf, quorumSize, sealersOf, toleratedFailures, weightOf } from "../fisco/quorum.js";
import { type Genesis, simulatedVersion, versionNumber } from "./config.js";
import type { Outcome } from "./outcome.js";
import type { Contracts } from "./state.js";
import { decodeTransaction } from "./tars-transaction.js";
import type { AirGroup } from "./views.js";

/** The node state that RPC methods read. */
export interface Chain {
  readonly nodeId: string;
  readonly genesis: Genesis;
  readonly ledger: Ledger<Promise<Outcome>>;
  readonly contracts: Contracts;
  readonly group: AirGroup;
  readonly peers: Peers;
}

type Method = (chain: Chain, params: readonly unknown[]) => unknown;

const request = z.object({
  jsonrpc: z.string(),
  method: z.string(),
  params: z.array(z.unknown()),
  id: z.int().default(0),
});

/** Upstream returns several objects as JSON text. */
const embedded = (value: unknown) => `${JSON.stringify(value)}\n`;

/** Methods that do not check the group id. */
const nodeMethods: Readonly<Record<string, Method>> = {
  getGroupList: ({ genesis }) => ({ code: 0, groupList: [genesis.groupId], msg: "success" }),
  getGroupInfo: (chain, [group]) => (group === chain.genesis.groupId ? groupInfo(chain) : null),
  getGroupInfoList: (chain) => [groupInfo(chain)],
  getGroupPeers: ({ nodeId, peers }) => [nodeId, ...peers.nodeIds].sort(),
};

/** Methods whose first two parameters are the group id and a node name, which the caller validates. */
const groupMethods: Readonly<Record<string, Method>> = {
  getBlockNumber: ({ ledger }) => ledger.tip.number,
  getPbftView: ({ group }) => group.view,
  getPendingTxSize: ({ group }) => group.waiting,
  getSealerList: sealerList,
  getSystemConfigByKey: ({ contracts }, [key]) => ({ value: contracts.settings.get(String(key)) }),
  getObserverList: ({ ledger }) => observersOf(ledger.members),
  getBlockHashByNumber: ({ ledger }, [number]) => {
    if (typeof number !== "number") throw new RpcError(-32600, "Value is not convertible to Int64.");
    return ledger.hashAt(number) ?? `0x${"0".repeat(64)}`;
  },
  getBlockByNumber: ({ ledger }, [number, onlyHeader, onlyTxHash]) => {
    const found = typeof number === "number" && ledger.summaryAt(number);
    if (onlyHeader !== false || onlyTxHash !== true)
      throw new RpcError(-1, "the stub returns only transaction hashes");
    if (!found) throw new RpcError(-1, "Get block failed");
    const { parent, ...rest } = found;
    return { ...rest, number, parentInfo: parent ? [{ blockHash: parent, blockNumber: number - 1 }] : [] };
  },
  getConsensusStatus,
  getSyncStatus,
  sendTransaction,
  getTransactionReceipt: async ({ ledger }, [hash]) => {
    const receipt = ledger.receipts.get(String(hash));
    if (!receipt) throw new RpcError(3008, "GetTransactionReceiptByHash");
    return { ...(await describe(receipt)), transactionProof: null };
  },
  call: async ({ ledger, contracts }, [to, data]) => {
    const { output, status } = await contracts.call(String(to), String(data));
    return { blockNumber: ledger.tip.number, output, status };
  },
};

/** Describes the group and this node, as getGroupInfo and the SDK handshake do. */
export function groupInfo({ genesis, nodeId }: Chain) {
  const chainID = genesis.chainId;
  const groupID = genesis.groupId;
  const services = {
    2: "LedgerServiceObj",
    3: "SchedulerServiceObj",
    4: "FrontServiceObj",
    6: "",
    7: "",
    8: "TxPoolServiceObj",
  };
  const node = {
    iniConfig: embedded({
      binaryInfo: { buildTime: "", gitCommitHash: "", platform: "lab stub", version: simulatedVersion },
      chainID,
      gatewayServiceName: "",
      groupID,
      isAuthCheck: genesis.authCheck,
      isSerialExecute: genesis.serial,
      isWasm: false,
      nodeID: nodeId,
      nodeName: nodeId,
      rpcServiceName: "",
      smCryptoType: false,
    }),
    microService: false,
    name: nodeId,
    nodeID: nodeId,
    protocol: {
      compatibilityVersion: versionNumber(genesis.version),
      maxSupportedVersion: 2,
      minSupportedVersion: 0,
    },
    serviceInfo: Object.entries(services).map(([type, serviceName]) => ({ serviceName, type: Number(type) })),
    type: 0,
  };
  const genesisConfig = embedded({
    blockTxCountLimit: genesis.maxTransactions,
    consensusLeaderPeriod: genesis.leaderPeriod,
    consensusType: "pbft",
    sealerList: genesis.sealers,
    txGasLimit: genesis.gasLimit,
  });
  return { chainID, genesisConfig, groupID, iniConfig: "", nodeList: [node] };
}

function sealerList({ ledger: { members } }: Chain) {
  return sealersOf(members).map((nodeID) => ({ nodeID, termWeight: 0, weight: members.get(nodeID) }));
}

function getConsensusStatus(chain: Chain): string {
  const { nodeId, ledger, group, peers } = chain;
  const sealers = sealerList(chain);
  const total = weightOf(ledger.members);
  const text = embedded({
    blockNumber: ledger.tip.number,
    changeCycle: group.changeCycle,
    connectedNodeList: peers.nodeIds.length + 1,
    consensusNodeList: sealers.map((sealer, index) => ({ index, ...sealer })),
    consensusNodesNum: sealers.length,
    hash: ledger.tip.hash.slice(2),
    index: group.index,
    isConsensusNode: group.index !== -1,
    leaderIndex: group.leaderIndex,
    maxFaultyQuorum: toleratedFailures(total),
    minRequiredQuorum: quorumSize(total),
    nodeID: nodeId,
    timeout: group.index !== -1 && group.timedOut,
    view: group.view,
  });
  // Upstream prints the index as an unsigned 64-bit number.
  return text.replace('"index":-1', `"index":${2n ** 64n - 1n}`);
}

function getSyncStatus({ nodeId, ledger, group }: Chain): string {
  const describeNode = (nodeID: string, { number, hash }: typeof ledger.tip) => ({
    archivedBlockNumber: 0,
    blockNumber: number,
    genesisHash: ledger.genesis.hash.slice(2),
    latestHash: hash.slice(2),
    nodeID,
  });
  const { highest } = group;
  return embedded({
    ...describeNode(nodeId, ledger.tip),
    isSyncing: highest.number > ledger.tip.number,
    knownHighestNumber: highest.number,
    knownLatestHash: highest.hash.slice(2),
    peers: [...group.peers]
      .sort(([one], [other]) => (one < other ? -1 : 1))
      .map((peer) => describeNode(...peer)),
  });
}

const refusals: Readonly<Record<Refusal, readonly [number, string]>> = {
  known: [10004, "AlreadyInTxPool"],
  "nonce in pool": [10000, "NonceCheckFail"],
  "nonce in ledger": [10000, "NonceCheckFail"],
  "block limit": [10001, "BlockLimitCheckFail"],
};

/** Answers when this node has stored the transaction's block, which never happens on an unregistered node. */
async function sendTransaction({ genesis, group, ledger }: Chain, [raw]: readonly unknown[]) {
  const { chainId, groupId, hash, from, nonce, blockLimit, to, data } = decodeTransaction(String(raw));
  if (groupId !== genesis.groupId) throw new RpcError(10007, "InvalidGroupId");
  if (chainId !== genesis.chainId) throw new Error("Chain ID mismatch!");
  if (from === undefined) throw new RpcError(10008, "InvalidSignature");
  const refusal = group.submit({ hash, from, nonce, blockLimit, to, data });
  if (refusal) throw new RpcError(...refusals[refusal]);
  await once(group.events, hash);
  const stored = ledger.receipts.get(hash);
  const receipt = stored && (await describe(stored));
  // An observer reports success even for a failed transaction.
  if (group.index === -1)
    return {
      ...receipt,
      blockNumber: 0,
      hash: "0x",
      status: 0,
      output: "0x",
      logEntries: [],
      contractAddress: "",
      checksumContractAddress: "",
    };
  return receipt?.status === 0 ? receipt : { ...receipt, hash: "0x" };
}

async function describe({ transaction, block, outcome }: Receipt<Promise<Outcome>>) {
  const { status, output, contractAddress = "", logs = [] } = await outcome;
  const checksum = keccak(Buffer.from(contractAddress.slice(2)));
  return {
    blockNumber: block.number,
    checksumContractAddress: contractAddress.replace(/[a-f]/g, (digit, at) =>
      checksum.charAt(at) >= "8" ? digit.toUpperCase() : digit,
    ),
    contractAddress,
    extraData: "",
    from: transaction.from,
    gasUsed: "0",
    hash: keccak(Buffer.from(block.hash + transaction.hash)),
    input: transaction.data,
    logEntries: logs,
    message: "",
    output,
    status,
    to: transaction.to,
    transactionHash: transaction.hash,
    version: 0,
  };
}

/** Handles one JSON-RPC request, including malformed ones. */
export async function handleRpcRequest(chain: Chain, text: string): Promise<string> {
  const { data } = request.safeParse(parsed(text));
  if (!data) return new RpcError(-32600, "The JSON sent is not a valid Request object.").response(0);
  try {
    return JSON.stringify({
      id: data.id,
      jsonrpc: "2.0",
      result: await answer(chain, data.method, data.params),
    });
  } catch (error) {
    const message = `${error instanceof Error ? error.message : error}\n`;
    return (error instanceof RpcError ? error : new RpcError(-1, message)).response(data.id);
  }
}

function answer(chain: Chain, method: string, params: readonly unknown[]): unknown {
  if (Object.hasOwn(nodeMethods, method)) return nodeMethods[method]?.(chain, params);
  if (!Object.hasOwn(groupMethods, method))
    throw new RpcError(-32601, "The method does not exist/is not available.");
  const [group, node = "", ...rest] = params;
  if (group !== chain.genesis.groupId || (node !== "" && node !== chain.nodeId))
    throw new RpcError(
      -32000,
      "Invalid request for the specified node of doesn't exist or doesn't started!," +
        `request=${method},chain=${chain.genesis.chainId},group=${group},node=${node}`,
    );
  return groupMethods[method]?.(chain, rest);
}
