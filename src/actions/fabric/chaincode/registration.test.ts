import { once } from "node:events";
import { createServer, type ServerHttp2Stream } from "node:http2";
import { type AddressInfo, connect, createServer as createTcpServer, type Server } from "node:net";
import { peer } from "@hyperledger/fabric-protos";
import { expect, onTestFinished, test } from "vitest";
import { create, encode } from "../../../protocols/fabric/blocks/message.js";
import type { Runtime } from "../../../runtime/runtime.js";
import type { ChaincodeServer } from "../specs.js";
import { registrationProblem } from "./registration.js";

/** Sends `REGISTER`, and keeps the stream open, as the shims do. */
function registering(name: string): Server {
  const payload = encode(peer.ChaincodeID, { name });
  const message = create(peer.ChaincodeMessage, {
    type: peer.ChaincodeMessage.Type.REGISTER,
    payload,
  }).serializeBinary();
  return createServer().on("stream", (stream: ServerHttp2Stream) => {
    stream.on("error", () => {}).respond({ "content-type": "application/grpc" });
    stream.write(Buffer.concat([Buffer.from([0, 0, 0, 0, message.length]), message]));
  });
}

test.each([
  { given: "registers", server: () => registering("cc:1"), problem: undefined },
  {
    given: "has another ID",
    server: () => registering("cc:2"),
    problem: expect.stringContaining('as "cc:2"'),
  },
  {
    given: "only listens",
    server: () => createTcpServer((socket) => socket.destroy()),
    problem: expect.stringContaining("does not register"),
  },
])("a chaincode server that $given has the problem $problem", async ({ server, problem }) => {
  const listening = server().listen(0, "127.0.0.1");
  onTestFinished(() => void listening.close());
  await once(listening, "listening");
  const dial = async () => connect((listening.address() as AddressInfo).port, "127.0.0.1");
  const runtime = { to: async () => ({ dial }) } as unknown as Runtime;
  expect(await registrationProblem({ name: "cc" } as ChaincodeServer, "cc:1", runtime)).toEqual(problem);
});
