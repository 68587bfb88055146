import { Agent, request } from "node:http";
import { connect } from "node:net";
import { smTlsOver } from "../../../src/actions/fisco/sm-tls.js";
import { type TlsClient, tlsOver } from "../../../src/actions/tls-over.js";
import { type NodeRpc, rpcAir } from "../../../src/protocols/fisco/rpc.js";
import { sm2ScalarIn } from "../../../src/protocols/fisco/sm.js";
import { readBody, responseTo } from "../../../src/runtime/exchange.js";
import type { FiscoNode } from "../../../src/topology/fisco/plan/types.js";

/** Timeout of a request. It exceeds the consensus timeout, because a node responds to a transaction after the commit. */
const requestMs = 5000;

/** An agent calls these on an idle connection, and SM TLS is a plain stream. */
const socketMethods = { setKeepAlive() {}, setTimeout() {}, ref() {}, unref() {} };

/** A direct connection to a 3.x node's RPC port. */
export interface NodeConnection extends NodeRpc {
  readonly name: string;

  close(): void;
}

/** Connects to a node with an agency's SDK certificate. */
export function connectToNode({ name, address, channelPort }: FiscoNode, client: TlsClient): NodeConnection {
  const secure = sm2ScalarIn(client.key ?? "") ? smTlsOver : tlsOver;
  const agent = new Agent({ keepAlive: true });
  agent.createConnection = (_options, done) => {
    const socket = connect({ host: address, port: channelPort, noDelay: true });
    const timer = setTimeout(() => socket.destroy(new Error("no TLS handshake")), requestMs);
    secure(socket, name, client)
      .then(
        (stream) => done?.(null, Object.assign(stream, socketMethods)),
        (error: Error) => done?.(error, socket),
      )
      .finally(() => clearTimeout(timer));
    return undefined;
  };
  const post = async (body: string) => {
    const signal = AbortSignal.timeout(requestMs);
    const outgoing = request({ agent, host: address, port: channelPort, method: "POST", signal });
    return readBody(await responseTo(outgoing.end(body)));
  };
  return { ...rpcAir(post), name, close: () => agent.destroy() };
}
