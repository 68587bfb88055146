import { createServer, type ServerHttp2Stream } from "node:http2";
import { type AddressInfo, connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { GrpcError, grpcCall } from "./grpc.js";
import { useLimits } from "./testing.js";

const MiB = 1024 * 1024;
useLimits({ grpcBytes: 20 * MiB });

/** Calls a server that handles the request with `serve`, and stops after the first response. */
async function call(serve: (stream: ServerHttp2Stream) => void, seconds = 5): Promise<Uint8Array[]> {
  const server = createServer().on("stream", (stream) => serve(stream.on("error", () => {})));
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  return grpcCall(socket, "/test.Service/Method", Buffer.from("request"), () => true, seconds);
}

/** Sends one message of this size. */
const sending = (bytes: number) => (stream: ServerHttp2Stream) => {
  const frame = Buffer.alloc(5 + bytes);
  frame.writeUInt32BE(bytes, 1);
  stream.respond();
  stream.write(frame);
};

test.each([
  { sent: "not%20found", text: "not found" },
  { sent: "100%", text: "100%" },
])(
  "an error status with the message $sent fails the call without crashing the process",
  async ({ sent, text }) => {
    const failed = call((stream) =>
      stream.respond({ "grpc-status": "14", "grpc-message": sent }, { endStream: true }),
    );
    await expect(failed).rejects.toEqual(new GrpcError(14, text));
  },
);

test("a gRPC message may be larger than the size limit for other responses", async () => {
  expect((await call(sending(17 * MiB))).map(({ length }) => length)).toEqual([17 * MiB]);
});

test("a message above the gRPC limit is an error", async () => {
  await expect(call(sending(21 * MiB))).rejects.toThrow("the response is larger than 20 MiB");
});

test("a call fails if the server does not respond", async () => {
  await expect(call(() => {}, 0.1)).rejects.toThrow("no response within 0.1 s");
});
