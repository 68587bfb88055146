import { createServer } from "node:https";
import { WebSocketServer } from "ws";
import type { Credentials } from "../fisco/certificates.js";
import { postHandler } from "../fisco/json-rpc.js";
import type { Log } from "../fisco/log.js";
import { listening, peerTls } from "../fisco/p2p.js";
import { type Chain, groupInfo, handleRpcRequest } from "./rpc.js";

/** Types of websocket messages (bcos-framework/protocol/Protocol.h). */
const types = { response: 0, handshake: 0x100, blockNotify: 0x101, request: 0x102 } as const;

/** Opens the RPC port, which serves HTTP POST and the SDKs' websocket protocol over mutual TLS. */
export async function openRpc(
  chain: Chain,
  at: { readonly ip: string; readonly port: number },
  credentials: Credentials,
  log: Log,
): Promise<void> {
  const server = createServer(
    { ...peerTls(credentials), requestCert: true, rejectUnauthorized: true },
    postHandler((request) => handleRpcRequest(chain, request)),
  );
  server.on("tlsClientError", (error) =>
    log.write("warning", `[BOOSTSSL][HTTP]ssl handshake failed,error=${error.message}`),
  );
  await listening(server, at, "rpc.listen_port");
  const { groupId } = chain.genesis;
  const sockets = new WebSocketServer({ server }).on("connection", (socket) => {
    socket.on("error", () => socket.terminate());
    // A message is: version, type, status and length of the sequence (2 bytes each), sequence, 2 bytes, payload.
    socket.on("message", async (message: Buffer) => {
      if (message.length < 10) return socket.terminate();
      const head = Buffer.from(message.subarray(0, 10 + message.readUInt16BE(6)));
      const reply = (payload: string) => socket.send(Buffer.concat([head, Buffer.from(payload)]));
      if (head.readUInt16BE(2) === types.handshake) {
        const groupBlockNumber = [{ [groupId]: chain.ledger.tip.number }];
        reply(JSON.stringify({ groupBlockNumber, groupInfoList: [groupInfo(chain)], protocolVersion: 1 }));
      } else if (head.readUInt16BE(2) === types.request) {
        head.writeUInt16BE(types.response, 2);
        reply(await handleRpcRequest(chain, message.toString("utf8", head.length)));
      }
    });
  });
  chain.group.events.on("block", (blockNumber: number) => {
    const head = Buffer.alloc(10);
    head.writeUInt16BE(types.blockNotify, 2);
    const payload = Buffer.from(JSON.stringify({ blockNumber, group: groupId, nodeName: chain.nodeId }));
    for (const socket of sockets.clients) socket.send(Buffer.concat([head, payload]));
  });
}
