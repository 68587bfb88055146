/** A stub of a peer, for a chaincode server that runs without a network. */

import { once } from "node:events";
import { Client, credentials } from "@grpc/grpc-js";
import { peer } from "@hyperledger/fabric-protos";

const { Type } = peer.ChaincodeMessage;

/**
 * Waits for a server, lets it register, and sends it one transaction without a proposal, which must not use the ledger.
 * @param address `host:port`
 * @returns the package ID with which it has registered, and its response
 * @throws Error if the stream fails
 */
export async function callAsPeer(address: string, args: readonly string[]) {
  const client = new Client(address, credentials.createInsecure(), { "grpc.max_reconnect_backoff_ms": 500 });
  try {
    await new Promise<void>((resolve, reject) =>
      client.waitForReady(Date.now() + 30_000, (error) => (error ? reject(error) : resolve())),
    );
    const stream = client.makeBidiStreamRequest(
      "/protos.Chaincode/Connect",
      (message: peer.ChaincodeMessage) => Buffer.from(message.serializeBinary()),
      (bytes) => peer.ChaincodeMessage.deserializeBinary(bytes),
      { deadline: Date.now() + 60_000 },
    );
    const next = async () => ((await once(stream, "data")) as [peer.ChaincodeMessage])[0].getPayload_asU8();
    const packageId = peer.ChaincodeID.deserializeBinary(await next()).getName();
    const input = new peer.ChaincodeInput();
    input.setArgsList(args.map((one) => Buffer.from(one)));
    for (const type of [Type.REGISTERED, Type.READY, Type.TRANSACTION]) {
      const message = new peer.ChaincodeMessage();
      message.setType(type);
      message.setTxid("1");
      message.setChannelId("mychannel");
      if (type === Type.TRANSACTION) message.setPayload(input.serializeBinary());
      stream.write(message);
    }
    const response = peer.Response.deserializeBinary(await next());
    stream.on("error", () => {}).cancel();
    const text = response.getMessage() || Buffer.from(response.getPayload_asU8()).toString();
    return { packageId, status: response.getStatus(), text };
  } finally {
    client.close();
  }
}
