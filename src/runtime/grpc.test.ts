import { execFileSync } from "node:child_process";
import { createSecureServer, type ServerHttp2Stream } from "node:http2";
import net, { type AddressInfo, connect } from "node:net";
import { PassThrough } from "node:stream";
import { setTimeout } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { useLimits } from "../../test/support/runtime/limits.js";
import { GrpcError, grpcCall } from "./grpc.js";

const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=peer0";
const pem = execFileSync("openssl", request.split(" "), { encoding: "utf8", stdio: "pipe" });
const MiB = 1024 * 1024;
useLimits({ grpcBytes: 20 * MiB });

/** Calls a server that handles the request with `serve`, and stops after the first response. */
async function call(
  serve: (stream: ServerHttp2Stream) => void,
  seconds = 5,
  name = "peer0",
): Promise<Uint8Array> {
  const server = createSecureServer({ key: pem, cert: pem }).on("stream", (stream: ServerHttp2Stream) =>
    serve(stream.on("error", () => {})),
  );
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  return grpcCall(socket, { name, ca: pem }, "/test.Service/Method", Buffer.from("request"), seconds);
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
  expect((await call(sending(17 * MiB))).length).toBe(17 * MiB);
});

test("a message above the gRPC limit is an error", async () => {
  await expect(call(sending(21 * MiB))).rejects.toThrow("larger than max");
});

test("a call fails if the server does not respond", async () => {
  await expect(call(() => {}, 0.1)).rejects.toThrow("no response within 0.1 s");
});

test("a proxy's 503 without a gRPC status is UNAVAILABLE, and does not wait for the timeout", async () => {
  await expect(
    call((stream) => stream.respond({ ":status": 503 }, { endStream: true }), 600),
  ).rejects.toMatchObject({ status: 14 });
});

test("a certificate for another name, and a lost connection, are not answers of the server", async () => {
  await expect(call(sending(1), 5, "peer1")).rejects.toMatchObject({
    name: "Error",
    message: expect.stringContaining("peer1"),
  });
  await expect(call((stream) => stream.session?.destroy())).rejects.toMatchObject({ name: "Error" });
});

test("a call that could not connect does not keep reconnecting after it has failed", async () => {
  await expect(call(sending(1), 5, "peer1")).rejects.toThrow("peer1");
  const connecting = vi.spyOn(net, "connect");
  onTestFinished(() => connecting.mockRestore());
  // The library cannot cancel the attempt that is due after 1 s. The next would follow 1.6 s later.
  await setTimeout(5000);
  const sockets = JSON.stringify(connecting.mock.calls).match(/\/grpc-\w+/g) ?? [];
  expect(sockets).toEqual([...new Set(sockets)]);
});

/** Starts a server that counts its requests, and returns a function that calls it through a route of one owner. */
async function reused(serve: (stream: ServerHttp2Stream) => void) {
  const counts = { requests: 0, tunnels: [] as net.Socket[] };
  const server = createSecureServer({ key: pem, cert: pem }).on("stream", (stream: ServerHttp2Stream) => {
    counts.requests += 1;
    serve(stream.on("error", () => {}));
  });
  onTestFinished(() => {
    for (const tunnel of counts.tunnels) tunnel.destroy();
    server.close();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const dial = async () => {
    const tunnel = connect((server.address() as AddressInfo).port, "127.0.0.1");
    counts.tunnels.push(tunnel);
    return tunnel;
  };
  const send = (owner: object = counts, name = "peer0") =>
    grpcCall({ owner, endpoint: "peer0:1", dial }, { name, ca: pem }, "/test.Service/Method", Buffer.of(), 1);
  return { counts, send };
}

test("calls share a connection, unless it has closed, or belongs to another owner or name", async () => {
  const { counts, send } = await reused(sending(1));
  await send();
  await send();
  expect(counts.tunnels).toHaveLength(1);
  counts.tunnels[0]?.destroy();
  await send();
  await send({});
  expect(counts.tunnels).toHaveLength(3);
  await expect(send(counts, "peer1")).rejects.toThrow("peer1");
});

test("a message without an answer is not sent again, and its connection is not reused", async () => {
  let isSilent = false;
  const { counts, send } = await reused((stream) => isSilent || sending(1)(stream));
  await send();
  isSilent = true;
  await expect(send()).rejects.toThrow("no response");
  isSilent = false;
  await send();
  expect([counts.requests, counts.tunnels.length]).toEqual([3, 2]);
});

test.each([
  { given: "is off", dial: () => new Promise<never>(() => {}), error: "no connection within 0.1 s" },
  {
    given: "hangs",
    dial: async () => new PassThrough({ transform() {} }),
    error: "no TLS handshake within 0.1 s",
  },
])("a route's own timeout ends the wait for a server that $given", async ({ dial, error }) => {
  const route = { owner: {}, endpoint: "peer0:1", connectSeconds: 0.1, dial };
  await expect(grpcCall(route, { name: "peer0", ca: pem }, "/a/b", Buffer.of())).rejects.toThrow(error);
});

test("the library loads when the sources run under tsx", { timeout: 60_000 }, () => {
  const script = `const { Client } = await import("./grpc-library.ts"); console.log(typeof Client)`;
  const args = ["--import", "tsx", "--input-type=module", "--eval", script];
  expect(execFileSync("node", args, { cwd: import.meta.dirname, encoding: "utf8" })).toBe("function\n");
});
