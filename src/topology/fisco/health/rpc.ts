import { z } from "zod";
import type { FiscoNodeState } from "./readings.js";

/** The RPC methods used to probe a node. All except getClientVersion take the group ID. */
export const methods = [
  "getClientVersion",
  "getBlockNumber",
  "getPbftView",
  "getSealerList",
  "getPeers",
  "getSyncStatus",
] as const;
export type Method = (typeof methods)[number];

/** The probe methods, plus the block query, which also takes a block number. */
export type AnyMethod = Method | "getBlockHashByNumber";

/** Returns the body of a JSON-RPC request. */
export function requestBody(method: AnyMethod, groupId: number, ...more: string[]): string {
  const params = method === "getClientVersion" ? [] : [groupId, ...more];
  return JSON.stringify({ jsonrpc: "2.0", method, params, id: 1 });
}

const nodeId = z.string().regex(/^[0-9a-f]{128}$/, "not a node id");

/** Numbers are hex with 0x (libdevcore/CommonJS.h: toJS). */
const quantity = z
  .string()
  .regex(/^0x[0-9a-f]{1,13}$/, "not a hexadecimal number")
  .transform((text) => Number(text));

/** A node writes hashes without 0x; its documentation shows the prefix. */
const hash = z
  .string()
  .regex(/^(0x)?[0-9a-f]{64}$/, "not a hash")
  .transform((text) => text.replace(/^0x/, ""));

const nonNegativeInt = z.int().min(0);

const results = {
  getClientVersion: z.object({ "FISCO-BCOS Version": z.string(), "Supported Version": z.string() }),
  getBlockNumber: quantity,
  getBlockHashByNumber: hash,
  getPbftView: quantity,
  getSealerList: z.array(nodeId),
  getPeers: z.array(z.object({ NodeID: nodeId })),
  getSyncStatus: z.object({ nodeId, genesisHash: hash, blockNumber: nonNegativeInt }),
} as const satisfies Record<AnyMethod, z.ZodType>;

const envelope = z.union([
  z.strictObject({ id: z.unknown(), jsonrpc: z.literal("2.0"), result: z.unknown() }),
  z.object({ error: z.object({ code: z.int(), message: z.string() }) }),
]);

/** Parses the result of a response. @throws Error if it does not match the method's schema */
export function parseRpcResult<M extends AnyMethod>(
  method: M,
  response: string,
): z.output<(typeof results)[M]> {
  const reply = envelope.safeParse(jsonOf(method, response));
  if (!reply.success) throw new Error(`${method}: not a JSON-RPC response: ${response.slice(0, 80)}`);
  if ("error" in reply.data)
    throw new Error(`${method}: ${reply.data.error.message} (${reply.data.error.code})`);
  const result = results[method].safeParse(reply.data.result);
  if (!result.success) {
    const [issue] = result.error.issues;
    throw new Error(
      `${method}: ${["result", ...(issue?.path ?? [])].join(".")}: ${issue?.message ?? "wrong"}`,
    );
  }
  return result.data as z.output<(typeof results)[M]>;
}

/** Parses a node's state from its responses. @throws Error if one is malformed */
export function parseNodeState(responses: Readonly<Record<Method, string>>): FiscoNodeState {
  const version = parseRpcResult("getClientVersion", responses.getClientVersion);
  const sync = parseRpcResult("getSyncStatus", responses.getSyncStatus);
  return {
    nodeId: sync.nodeId,
    version: version["FISCO-BCOS Version"],
    supportedVersion: version["Supported Version"],
    height: parseRpcResult("getBlockNumber", responses.getBlockNumber),
    view: parseRpcResult("getPbftView", responses.getPbftView),
    sealers: parseRpcResult("getSealerList", responses.getSealerList),
    peers: parseRpcResult("getPeers", responses.getPeers).map(({ NodeID }) => NodeID),
    genesisHash: sync.genesisHash,
  };
}

function jsonOf(method: AnyMethod, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new Error(`${method}: not JSON: ${text.slice(0, 80) || "empty response"}`);
  }
}
