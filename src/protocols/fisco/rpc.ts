// A namespace import lets the bundler drop the unused parts from the exporter.
import * as z from "zod";
import type { FiscoNodeState } from "./readings.js";

/** Sends one JSON-RPC request to a node and returns the body of the response. */
export type Transport = (request: string) => Promise<string>;

/** An error response of a node. */
export class RpcError extends Error {
  readonly code: number;

  constructor(method: string, { code, message }: { readonly code: number; readonly message: string }) {
    super(`${method}: ${message} (${code})`);
    this.code = code;
  }

  /** True for NonceCheckFail, AlreadyInTxPool and TxAlreadyInChain: the node already has the transaction. */
  get isDuplicate(): boolean {
    return [10_000, 10_004, 10_005].includes(this.code);
  }
}

/** The outcome of a committed transaction. */
export interface Receipt {
  readonly block: number;
  /** 0 if the transaction was executed without an exception. */
  readonly status: number;
  /** The ABI-encoded return value or revert reason, in hex. */
  readonly output: string;
  /** The data of each event, in hex. */
  readonly events: readonly string[];
  /** The sender, the called or created contract, and the ABI-encoded input. Each is omitted if it is empty. */
  readonly call?: Readonly<Partial<Record<"from" | "to" | "contractAddress" | "input", string | undefined>>>;
}

/** A block. Hashes are in hex without `0x`. */
export interface Block {
  readonly hash: string;
  /** Empty for block 0. */
  readonly previousHash: string;
  /** Milliseconds since 1970. */
  readonly timestamp: number;
  /** The hashes of its transactions. */
  readonly transactions: readonly string[];
}

/** The RPC of one node. Every method throws if the node does not respond or its response is malformed. */
export interface NodeRpc {
  state(): Promise<FiscoNodeState>;
  /** Returns the hash of a block, in hex without `0x`. */
  blockHash(number: number): Promise<string>;
  block(number: number): Promise<Block>;
  /** Returns the value of a system setting, such as `tx_count_limit`. */
  systemConfig(key: string): Promise<string>;
  /** Submits a signed transaction. A 3.x node responds only when the transaction is committed. */
  send(data: string): Promise<unknown>;
  /** Returns undefined if the transaction is not in the node's ledger. */
  receipt(hash: string): Promise<Receipt | undefined>;
}

const nodeId = z.string().regex(/^[0-9a-f]{128}$/, "not a node id");
const nodeIds = z.array(nodeId);
const count = z.int().min(0);
const setting = z.string().regex(/^[\w.+-]{1,64}$/, "not a system setting");
/** 2.9 writes numbers in hex with 0x (libdevcore/CommonJS.h: toJS). */
const quantity = z
  .string()
  .regex(/^0x[0-9a-f]{1,13}$/, "not a hexadecimal number")
  .transform((text) => Number(text));
/** Some methods write hashes with 0x, and others without. */
const hash = z
  .string()
  .regex(/^(0x)?[0-9a-f]{64}$/, "not a hash")
  .transform((text) => text.replace(/^0x/, ""));
const data = z.string().regex(/^(0x)?([0-9a-f]{2})*$/, "not hexadecimal data");
const events = z.array(z.object({ data })).transform((logs) => logs.map((log) => log.data));

/** 2.9 writes an absent address as zeros, and 3.x as empty text. 3.x returns `to` as it was sent, with or without `0x`. */
const nonZero = z
  .string()
  .optional()
  .transform((text = "") => (/^(0x)?0*$/.test(text) ? undefined : text.replace(/^(0x)?/, "0x")));
const callFields = { from: nonZero, to: nonZero, contractAddress: nonZero, input: nonZero };

/** 3.x returns some objects as a string that contains JSON. */
function embedded<Schema extends z.ZodType>(schema: Schema) {
  return z.preprocess((text) => (typeof text === "string" ? parseJson(text) : undefined), schema);
}

const envelope = z.union([
  z.object({ error: z.object({ code: z.int(), message: z.string() }) }),
  z.strictObject({ id: z.unknown(), jsonrpc: z.literal("2.0"), result: z.unknown() }),
]);

async function call<Schema extends z.ZodType>(
  transport: Transport,
  method: string,
  params: readonly unknown[],
  schema: Schema,
): Promise<z.output<Schema>> {
  const response = await transport(JSON.stringify({ jsonrpc: "2.0", method, params, id: 1 }));
  const reply = envelope.safeParse(parseJson(response));
  if (!reply.success)
    throw new Error(`${method}: not a JSON-RPC response: ${response.slice(0, 80) || "empty response"}`);
  if ("error" in reply.data) throw new RpcError(method, reply.data.error);
  const result = schema.safeParse(reply.data.result);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  throw new Error(`${method}: ${["result", ...(issue?.path ?? [])].join(".")}: ${issue?.message ?? "wrong"}`);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The error with which a free 2.9 node responds to every request about its group (librpc/Common.h: InvalidRequest). */
const notInGroup = -40_009;

/** Returns the RPC of a 2.9 node. */
export function rpc29(transport: Transport, groupId: number): NodeRpc {
  const query = <Schema extends z.ZodType>(method: string, schema: Schema, ...params: unknown[]) =>
    call(transport, method, [groupId, ...params], schema);
  const ledger = async () => {
    const [height, view, sealers, observers, sync] = await Promise.all([
      query("getBlockNumber", quantity),
      query("getPbftView", quantity),
      query("getSealerList", nodeIds),
      query("getObserverList", nodeIds),
      query("getSyncStatus", z.object({ nodeId, genesisHash: hash })),
    ]);
    return { ...sync, height, view, sealers: Object.fromEntries(sealers.map((id) => [id, 1])), observers };
  };
  const withoutLedger = async (error: unknown) => {
    if (!(error instanceof RpcError) || error.code !== notInGroup) throw error;
    const { NodeID } = await call(transport, "getNodeInfo", [], z.object({ NodeID: nodeId }));
    return { nodeId: NodeID, height: 0, view: 0, sealers: {}, observers: [] };
  };
  return {
    async state() {
      const versions = z.object({ "FISCO-BCOS Version": z.string(), "Supported Version": z.string() });
      const [client, peers, own] = await Promise.all([
        call(transport, "getClientVersion", [], versions),
        query("getPeers", z.array(z.object({ NodeID: nodeId }))),
        ledger().catch(withoutLedger),
      ]);
      return {
        ...own,
        version: client["FISCO-BCOS Version"],
        supportedVersion: client["Supported Version"],
        group: String(groupId),
        peers: peers.map(({ NodeID }) => NodeID),
      };
    },
    blockHash: (number) => query("getBlockHashByNumber", hash, `0x${number.toString(16)}`),
    async block(number) {
      const schema = z.object({ hash, parentHash: hash, timestamp: quantity, transactions: z.array(hash) });
      const { parentHash, ...rest } = await query(
        "getBlockByNumber",
        schema,
        `0x${number.toString(16)}`,
        false,
      );
      return { ...rest, previousHash: number === 0 ? "" : parentHash };
    },
    systemConfig: (key) => query("getSystemConfigByKey", setting, key),
    send: (signed) => query("sendRawTransaction", z.unknown(), signed),
    async receipt(transaction) {
      const schema = z.object({
        blockNumber: quantity,
        status: quantity,
        output: data,
        logs: events,
        ...callFields,
      });
      const found = await query("getTransactionReceipt", schema.nullable(), transaction);
      if (!found) return undefined;
      const { blockNumber: block, status, output, logs, ...rest } = found;
      return { block, status, output, events: logs, call: rest };
    },
  };
}

/** A permission's account is stored as it was given. The ABI encodes a string as an offset, a length and padded bytes. */
const permissions = z.object({
  status: z.literal("0x0"),
  output: z.preprocess(
    (hex) => Buffer.from(String(hex).replace(/^0x/, ""), "hex").subarray(64).toString().replaceAll("\0", ""),
    embedded(z.array(z.object({ address: z.string() }))),
  ),
});

/** Runs a query of a table's permissions on a 2.9 node. @returns the accounts, sorted */
export async function permittedAccounts(
  transport: Transport,
  groupId: number,
  from: string,
  { to, input }: { readonly to: string; readonly input: Uint8Array },
): Promise<string[]> {
  const request = { from, to: `0x${to}`, value: "0x0", data: `0x${Buffer.from(input).toString("hex")}` };
  const { output } = await call(transport, "call", [groupId, request], permissions);
  return output.map(({ address }) => address).sort();
}

const groups = z.tuple([
  z.object({
    groupID: z.string().regex(/^\w{1,64}$/, "not a group id"),
    nodeList: z.tuple([
      z.object({ iniConfig: embedded(z.object({ binaryInfo: z.object({ version: z.string() }) })) }),
    ]),
  }),
]);

const consensusStatus = embedded(
  z.object({
    view: count,
    timeout: z.boolean(),
    changeCycle: count,
    consensusNodeList: z.array(z.object({ nodeID: nodeId, weight: z.int().min(1) })),
  }),
);

/** A list of what other nodes announce. Invalid entries are dropped, or one node could fail the probes of all others. */
const announced = <Entry extends z.ZodType>(entry: Entry) =>
  z.array(z.unknown()).transform((all) => all.flatMap((one) => entry.safeParse(one).data ?? []));

const syncStatus = embedded(
  z.object({
    nodeID: nodeId,
    blockNumber: count,
    genesisHash: hash,
    peers: announced(
      z.object({ nodeID: nodeId, blockNumber: count.catch(0), latestHash: hash.optional().catch(undefined) }),
    ),
  }),
);

/** Returns the RPC of a 3.x Air node, which serves one group. */
export function rpcAir(transport: Transport): NodeRpc {
  let known: z.output<typeof groups> | undefined;
  const group = async () => {
    known ??= await call(transport, "getGroupInfoList", [], groups);
    return known[0];
  };
  // The second parameter selects a node of the group. An Air node is the only one behind its RPC port.
  const query = async <Schema extends z.ZodType>(method: string, schema: Schema, ...params: unknown[]) =>
    call(transport, method, [(await group()).groupID, "", ...params], schema);
  return {
    async state() {
      const { groupID, nodeList } = await group();
      const [consensus, sync, observers, gatewayPeers] = await Promise.all([
        query("getConsensusStatus", consensusStatus),
        query("getSyncStatus", syncStatus),
        query("getObserverList", nodeIds),
        query("getGroupPeers", announced(nodeId)),
      ]);
      const sealers = Object.fromEntries(consensus.consensusNodeList.map((one) => [one.nodeID, one.weight]));
      const blocking = consensus.timeout && (await query("getPendingTxSize", count)) > 0;
      return {
        nodeId: sync.nodeID,
        version: nodeList[0].iniConfig.binaryInfo.version,
        group: groupID,
        height: sync.blockNumber,
        view: consensus.view,
        viewChange: blocking ? "blocking" : consensus.timeout ? "idle" : "none",
        timeouts: consensus.changeCycle,
        sealers,
        observers,
        // Only the sync peers exclude nodes with another genesis block.
        peers: sync.peers.map(({ nodeID }) => nodeID),
        peerHeights: Object.fromEntries(sync.peers.map(({ nodeID, blockNumber }) => [nodeID, blockNumber])),
        peerHashes: Object.fromEntries(sync.peers.map(({ nodeID, latestHash }) => [nodeID, latestHash])),
        gatewayPeers,
        genesisHash: sync.genesisHash,
      };
    },
    blockHash: (number) => query("getBlockHashByNumber", hash, number),
    async block(number) {
      const parentInfo = z.array(z.object({ blockHash: hash }));
      const schema = z.object({ hash, parentInfo, timestamp: count, transactions: z.array(hash) });
      // The flags are `onlyHeader` and `onlyTxHash`.
      const { parentInfo: parents, ...rest } = await query("getBlockByNumber", schema, number, false, true);
      return { ...rest, previousHash: parents[0]?.blockHash ?? "" };
    },
    systemConfig: async (key) =>
      (await query("getSystemConfigByKey", z.object({ value: setting }), key)).value,
    send: (signed) => query("sendTransaction", z.unknown(), signed, false),
    async receipt(transaction) {
      const schema = z.object({
        blockNumber: count,
        status: z.int(),
        output: data,
        logEntries: events,
        ...callFields,
      });
      // A 3.x node responds with an error for an unknown transaction.
      const found = await query("getTransactionReceipt", schema.nullable(), transaction, false).catch(
        (error: unknown) => {
          if (!(error instanceof RpcError)) throw error;
        },
      );
      if (!found) return undefined;
      const { blockNumber: block, status, output, logEntries, ...rest } = found;
      return { block, status, output, events: logEntries, call: rest };
    },
  };
}
