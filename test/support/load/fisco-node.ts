import { Agent, request } from "node:https";
import type { TlsClient } from "../../../src/actions/tls-over.js";
import { readBody, responseTo } from "../../../src/runtime/exchange.js";
import { type NodeRpc, rpcAir } from "../../../src/topology/fisco/health/rpc.js";
import type { FiscoNode } from "../../../src/topology/fisco/types.js";

/** Timeout of a request. It exceeds the consensus timeout, because a node responds to a transaction after the commit. */
const requestMs = 5000;

/** A direct connection to a 3.x node's RPC port. */
export interface NodeConnection extends NodeRpc {
  readonly name: string;

  close(): void;
}

/** Connects to a node with an agency's SDK certificate. */
export function connectToNode(
  { name, address, channelPort }: FiscoNode,
  { ca, certificate, key }: TlsClient,
): NodeConnection {
  // A 3.2.0 node responds to an attempt to resume a TLS session with the alert "internal error".
  const agent = new Agent({
    ca,
    cert: certificate,
    key,
    servername: name,
    keepAlive: true,
    maxCachedSessions: 0,
  });
  const post = async (body: string) => {
    const signal = AbortSignal.timeout(requestMs);
    const outgoing = request({ agent, host: address, port: channelPort, method: "POST", signal });
    return readBody(await responseTo(outgoing.end(body)));
  };
  return { ...rpcAir(post), name, close: () => agent.destroy() };
}
