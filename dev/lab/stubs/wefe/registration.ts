/**
 * The union service's registration and data-sync's copy of it, modelled on WeFe 2.5 (RegisterNodeInfoListener.java,
 * DataSyncTask.java). The stub chain runs no contracts, so its name service stores the records and rejects duplicates.
 */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { Values } from "../fisco/abi.js";
import { type ChannelClient, ReceiptTimeout } from "../fisco/channel-client.js";
import { cnsAddress, encodeInsert, nameTaken } from "../fisco/cns.js";

type Fields = Record<string, string | number>;

/** The operations on the union's MongoDB database that the stubs use. */
export interface UnionDatabase {
  collection(name: "UnionNode" | "UnionNodeConfig" | "BlockSyncHeight"): {
    findOne(filter: Fields): Promise<Readonly<Record<string, unknown>> | null>;
    replaceOne(filter: Fields, document: Fields, options: { upsert: true }): Promise<unknown>;
  };
}

/** A stub's connections. */
export interface UnionClients {
  readonly chain: ChannelClient;
  readonly database: UnionDatabase;
  log(level: "INFO" | "ERROR", text: string): void;
}

const table = "union_node";
/** A record on the chain. `after` is the chain's height before the registration. */
const record = z.object({ blockchainNodeId: z.string(), after: z.int() });
const upsert = { upsert: true } as const;
const idleMs = 500;

/** Registers the union on the chain unless MongoDB has its record. @throws Error if the chain already has it */
export async function registerNode(
  { chain, database, log }: UnionClients,
  receiptSeconds: number,
): Promise<void> {
  const [blockchainNodeId] = z.tuple([z.string()], z.string()).parse(await chain.rpc("getNodeIDList", []));
  if (await database.collection("UnionNode").findOne({ blockchainNodeId })) return;
  const config = database.collection("UnionNodeConfig");
  const nodeId = String((await config.findOne({}))?.nodeId ?? randomBytes(16).toString("hex"));
  await config.replaceOne({}, { nodeId }, upsert);
  const [contract] = (await chain.names("UnionNodeContract")).slice(-1);
  if (!contract) throw new Error("UnionNodeContract is not registered in CNS");
  const abi = JSON.stringify({ blockchainNodeId, after: await heightOf(chain) });
  const data = encodeInsert({
    name: table,
    version: nodeId,
    address: contract.address,
    abi,
  });
  const failed = (why: string) =>
    new Error(
      `registerUnionNode to blockchain failed\ncom.welab.wefe.common.exception.StatusCodeWithException: ${why}`,
    );
  const { output } = await chain.send({ to: cnsAddress, data }, receiptSeconds).catch((error: unknown) => {
    if (!(error instanceof ReceiptTimeout)) throw error;
    throw failed(
      `transaction error，blockchain response error: ${error.message} (return_code ${error.code})`,
    );
  });
  if (new Values(output).number(0) === nameTaken) throw failed("data already exists");
  log("INFO", "UnionNode contract insert transaction: success");
}

/**
 * Copies the next block to MongoDB, or pauses if there is none.
 * @param emptyBlockMs time for a block without a registration. WeFe needs 27.5 s.
 */
export async function syncNextBlock(
  { chain, database, log }: UnionClients,
  groupId: number,
  emptyBlockMs: number,
): Promise<void> {
  const synced = database.collection("BlockSyncHeight");
  const next = Number((await synced.findOne({ groupId }))?.blockNumber ?? -1) + 1;
  const newest = await heightOf(chain);
  const start = `Start sync data with group id: ${groupId}`;
  if (next > newest) {
    log(
      "INFO",
      `${start}, current block number is: ${newest}, less than start block number: ${next}, current thread sleep ${idleMs} ms.`,
    );
    return sleep(idleMs);
  }
  log("INFO", `${start}, block : ${next}, current block number: ${newest} ....`);
  const nodes = database.collection("UnionNode");
  let empty = true;
  for (const { version: nodeId, abi } of await chain.names(table)) {
    const { blockchainNodeId, after } = record.parse(JSON.parse(abi));
    if (after >= next || (await nodes.findOne({ nodeId }))) continue;
    await nodes.replaceOne({ nodeId }, { nodeId, blockchainNodeId }, upsert);
    empty = false;
  }
  if (empty) await sleep(emptyBlockMs);
  await synced.replaceOne({ groupId }, { groupId, blockNumber: next }, upsert);
  log("INFO", `Sync of data with group id: ${groupId}, block: ${next} succeeded.`);
}

async function heightOf(chain: ChannelClient): Promise<number> {
  return Number(await chain.rpc("getBlockNumber", []));
}
