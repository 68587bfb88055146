import { type ClientHttp2Stream, connect, constants } from "node:http2";
import { unescape as percentDecode } from "node:querystring";
import type { Duplex } from "node:stream";
import { ByteQueue } from "./bytes.js";
import { limits } from "./limits.js";

/** Size of the prefix (flag and length) before each message. */
const prefixBytes = 5;

/** The HTTP/2 flow control window. With the default of 64 KiB, a block of 49 MiB takes 800 round trips. */
const windowBytes = 4 * 1024 * 1024;

/** A gRPC call that ended with a status other than OK. */
export class GrpcError extends Error {
  /** The gRPC status code, e.g. 14 for UNAVAILABLE. */
  readonly status: number;
  /** A serialised `google.rpc.Status`. Empty if the server sent none. */
  readonly details: Buffer;
  constructor(status: number, text: string, details = Buffer.alloc(0)) {
    super(`gRPC status ${status}${text === "" ? "" : `: ${text}`}`);
    this.name = "GrpcError";
    this.status = status;
    this.details = details;
  }
}

/**
 * Sends one message to a gRPC method over an open connection and collects the responses. `@grpc/grpc-js` cannot use
 * such a connection (docs/internals/dependencies.md). The connection is closed afterwards.
 * @param path the method's path, e.g. `/orderer.AtomicBroadcast/Deliver`
 * @param isLast returns true for the last response that is needed
 * @param seconds timeout for the last response, extended by the transfer time of the sent and received bytes
 * @throws GrpcError, or Error if the connection is lost or the call times out
 */
export async function grpcCall(
  socket: Duplex,
  path: string,
  message: Uint8Array,
  isLast: (response: Uint8Array) => boolean,
  seconds: number = limits.answerSeconds,
): Promise<Uint8Array[]> {
  const session = connect("https://grpc", {
    createConnection: () => socket,
    settings: { initialWindowSize: windowBytes },
  });
  session.once("connect", () => session.destroyed || session.setLocalWindowSize(windowBytes));
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise<Uint8Array[]>((resolve, reject) => {
      session.once("error", reject);
      socket.once("close", () => reject(new Error("the connection was closed")));
      const stream = session.request({
        [constants.HTTP2_HEADER_METHOD]: "POST",
        [constants.HTTP2_HEADER_PATH]: path,
        [constants.HTTP2_HEADER_CONTENT_TYPE]: "application/grpc",
        [constants.HTTP2_HEADER_TE]: "trailers",
      });
      let received = 0;
      stream.on("data", (chunk: Buffer) => {
        received += chunk.length;
      });
      const expire = (credited: number) => {
        const total = Math.min(received, limits.grpcBytes);
        if (total === credited) return reject(new Error(`no response within ${seconds} s`));
        timer = setTimeout(expire, ((total - credited) / limits.grpcBytesPerSecond) * 1000, total);
      };
      timer = setTimeout(expire, (seconds + message.length / limits.grpcBytesPerSecond) * 1000, 0);
      collect(stream, isLast, resolve, reject);
      const prefix = Buffer.alloc(prefixBytes);
      prefix.writeUInt32BE(message.length, 1);
      // Keep the request open: a server may end its response when the client ends the request.
      stream.write(Buffer.concat([prefix, message]));
    });
  } finally {
    clearTimeout(timer);
    session.on("error", () => {});
    session.destroy();
    socket.destroy();
  }
}

function collect(
  stream: ClientHttp2Stream,
  isLast: (response: Uint8Array) => boolean,
  resolve: (responses: Uint8Array[]) => void,
  reject: (error: Error) => void,
): void {
  const bytes = new ByteQueue();
  const responses: Uint8Array[] = [];
  const ended = (headers: Readonly<Record<string, unknown>>) => {
    const status = headers["grpc-status"];
    if (status === undefined) return;
    const text = percentDecode(String(headers["grpc-message"] ?? ""));
    if (Number(status) === 0) resolve(responses);
    else
      reject(
        new GrpcError(
          Number(status),
          text,
          Buffer.from(String(headers["grpc-status-details-bin"] ?? ""), "base64"),
        ),
      );
  };
  stream.on("response", ended);
  stream.on("trailers", ended);
  stream.on("error", reject);
  stream.on("data", (chunk: Buffer) => {
    bytes.push(chunk);
    if (bytes.length > limits.grpcBytes + prefixBytes)
      reject(new Error(`the response is larger than ${limits.grpcBytes / 1024 / 1024} MiB`));
    for (;;) {
      const prefix = bytes.first(prefixBytes);
      if (prefix.length < prefixBytes) return;
      const length = prefix.readUInt32BE(1);
      const whole = bytes.take(prefixBytes + length);
      if (!whole) return;
      const response = whole.subarray(prefixBytes);
      responses.push(response);
      if (isLast(response)) resolve(responses);
    }
  });
}
