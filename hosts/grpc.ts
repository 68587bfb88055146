import { type ClientHttp2Stream, connect, constants } from "node:http2";
import { unescape as percentDecode } from "node:querystring";
import type { Duplex } from "node:stream";
import { Bytes } from "./bytes.js";
import { limits } from "./limits.js";

/** Flag and length before each message. */
const prefixBytes = 5;

/** With the default of 64 KiB, a block of 49 MiB takes 800 round trips. */
const windowBytes = 4 * 1024 * 1024;

/** A gRPC call that ended with a status other than OK. */
export class GrpcError extends Error {
  /** gRPC's number, e.g. 14 for "unavailable". */
  readonly status: number;
  constructor(status: number, text: string) {
    super(`gRPC status ${status}${text === "" ? "" : `: ${text}`}`);
    this.name = "GrpcError";
    this.status = status;
  }
}

/**
 * Sends one message to a gRPC method and collects the answers, over a connection that is already open. No gRPC library
 * takes one, and ours go through SSH. The connection is closed afterwards.
 * @param path of the method, e.g. `/orderer.AtomicBroadcast/Deliver`
 * @param isLast whether no answer after this one is wanted
 * @param seconds until the last answer must be there, plus the time to transfer the message and what has arrived
 * @throws GrpcError, or Error when the connection breaks or no answer comes in time
 */
export async function grpcCall(
  socket: Duplex,
  path: string,
  message: Uint8Array,
  isLast: (answer: Uint8Array) => boolean,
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
        if (total === credited) return reject(new Error(`no answer within ${seconds} s`));
        timer = setTimeout(expire, ((total - credited) / limits.grpcBytesPerSecond) * 1000, total);
      };
      timer = setTimeout(expire, (seconds + message.length / limits.grpcBytesPerSecond) * 1000, 0);
      collect(stream, isLast, resolve, reject);
      const prefix = Buffer.alloc(prefixBytes);
      prefix.writeUInt32BE(message.length, 1);
      // The request stays open: a server may end its answer when the client does.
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
  isLast: (answer: Uint8Array) => boolean,
  resolve: (answers: Uint8Array[]) => void,
  reject: (error: Error) => void,
): void {
  const bytes = new Bytes();
  const answers: Uint8Array[] = [];
  const ended = (headers: Readonly<Record<string, unknown>>) => {
    const status = headers["grpc-status"];
    if (status === undefined) return;
    const text = percentDecode(String(headers["grpc-message"] ?? ""));
    if (Number(status) === 0) resolve(answers);
    else reject(new GrpcError(Number(status), text));
  };
  stream.on("response", ended);
  stream.on("trailers", ended);
  stream.on("error", reject);
  stream.on("data", (chunk: Buffer) => {
    bytes.push(chunk);
    if (bytes.length > limits.grpcBytes + prefixBytes)
      reject(new Error(`the answer is longer than ${limits.grpcBytes / 1024 / 1024} MiB`));
    for (;;) {
      const prefix = bytes.first(prefixBytes);
      if (prefix.length < prefixBytes) return;
      const length = prefix.readUInt32BE(1);
      const whole = bytes.take(prefixBytes + length);
      if (!whole) return;
      const answer = whole.subarray(prefixBytes);
      answers.push(answer);
      if (isLast(answer)) resolve(answers);
    }
  });
}
