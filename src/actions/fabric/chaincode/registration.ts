import { peer } from "@hyperledger/fabric-protos";
import { shortReason } from "../../../runtime/exchange.js";
import { grpcCall } from "../../../runtime/grpc.js";
import type { Runtime } from "../../../runtime/runtime.js";
import type { ChaincodeServer } from "../specs.js";

/**
 * Connects to a chaincode server as its peer does. The server must answer with `REGISTER` and its package ID
 * (Fabric, core/chaincode/extcc). It keeps serving other connections.
 * @returns why a peer could not use it, or undefined if it can
 */
export async function registrationProblem(
  server: ChaincodeServer,
  packageId: string,
  runtime: Runtime,
): Promise<string | undefined> {
  try {
    const tunnel = await (await runtime.to(server)).dial(server.host, server.port);
    const bytes = await grpcCall(tunnel, { name: server.name }, "/protos.Chaincode/Connect", undefined);
    const message = peer.ChaincodeMessage.deserializeBinary(bytes);
    if (message.getType() !== peer.ChaincodeMessage.Type.REGISTER) return "its first message is not REGISTER";
    const registered = peer.ChaincodeID.deserializeBinary(message.getPayload_asU8()).getName();
    return registered === packageId
      ? undefined
      : `it registers as ${JSON.stringify(registered.slice(0, 200))}, not with the package ID in CHAINCODE_ID`;
  } catch (error) {
    return `it does not register over gRPC without TLS (${shortReason(error)})`;
  }
}
