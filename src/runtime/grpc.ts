import { Duplex } from "node:stream";
import type { ServiceError } from "@grpc/grpc-js";
import { type GrpcRoute, type GrpcServer, keepChannel, openChannel, takeChannel } from "./grpc-channel.js";
import { limits } from "./limits.js";

/** A gRPC call that ended with a status other than OK. */
export class GrpcError extends Error {
  /** The gRPC status code, e.g. 14 for UNAVAILABLE. */
  readonly status: number;
  /** A serialised `google.rpc.Status`. Empty if the server sent none. */
  readonly details: Buffer;
  constructor(status: number, text: string, details: Buffer = Buffer.alloc(0)) {
    super(`gRPC status ${status}${text === "" ? "" : `: ${text}`}`);
    this.name = "GrpcError";
    this.status = status;
    this.details = details;
  }
}

/**
 * Sends one message to a gRPC method, and returns the first response. It never sends the message again.
 * @param route a tunnel, which is closed afterwards, or a route, whose next call may reuse the connection
 * @param path the method's path, e.g. `/orderer.AtomicBroadcast/Deliver`
 * @param message undefined if the server sends the first message
 * @param seconds timeout after the TLS handshake, extended by the transfer time of the sent and received bytes
 * @param isLast receives each response of a stream, until it accepts one. The timeout applies to each
 * @throws GrpcError, or Error if the connection fails or the call times out
 */
export async function grpcCall(
  route: Duplex | GrpcRoute,
  server: GrpcServer,
  path: string,
  message: Uint8Array | undefined,
  seconds: number = limits.answerSeconds,
  isLast: (response: Uint8Array) => boolean = () => true,
): Promise<Uint8Array> {
  const channel = await (route instanceof Duplex ? openChannel(route, server) : takeChannel(route, server));
  const { client, tunnel } = channel;
  const { connectivityState, status } = await import("./grpc-library.js");
  const handshakeSeconds =
    (route instanceof Duplex ? undefined : route.connectSeconds) ?? limits.handshakeSeconds;
  let isConnected = false;
  let isAnswered = false;
  let timer: NodeJS.Timeout | undefined;
  let cancel = () => {};
  channel.received = 0;
  try {
    return await new Promise<Uint8Array>((resolve, reject) => {
      const expire = (credited: number) => {
        const total = Math.min(channel.received, limits.grpcBytes);
        if (total === credited) return reject(new Error(`no response within ${seconds} s`));
        timer = setTimeout(expire, ((total - credited) / limits.grpcBytesPerSecond) * 1000, total);
      };
      timer = setTimeout(
        () =>
          reject(
            new Error(
              `no ${server.ca === undefined ? "HTTP/2" : "TLS"} handshake within ${handshakeSeconds} s`,
            ),
          ),
        handshakeSeconds * 1000,
      );
      // `waitForReady` would reconnect the channel for ever after it is closed.
      const watch = () => {
        const state = client.getChannel().getConnectivityState(false);
        if (state === connectivityState.SHUTDOWN) return;
        if (state !== connectivityState.READY)
          return client.getChannel().watchConnectivityState(state, Infinity, watch);
        isConnected = true;
        clearTimeout(timer);
        timer = setTimeout(expire, (seconds + (message?.length ?? 0) / limits.grpcBytesPerSecond) * 1000, 0);
      };
      watch();
      const raw = (bytes: Buffer) => bytes;
      const call = client
        .makeBidiStreamRequest(path, raw, raw)
        .on("data", (response: Buffer) => {
          try {
            isAnswered = isLast(response);
            if (isAnswered) return resolve(response);
            clearTimeout(timer);
            channel.received = 0;
            timer = setTimeout(expire, seconds * 1000, 0);
          } catch (error) {
            reject(error);
          }
        })
        .on("end", () => reject(new Error("empty response")))
        .on("error", ({ code, details, metadata }: ServiceError) => {
          // The library reports its own connection errors as statuses too.
          const isLost =
            !isConnected ||
            code === status.CANCELLED ||
            client.getChannel().getConnectivityState(false) !== connectivityState.READY;
          isAnswered ||= !isLost;
          const reason = details.replace(
            /^No connection established. Last error: (Error: )?|\. Resolution note: $/g,
            "",
          );
          reject(
            isLost
              ? (tunnel.errored ?? new Error(reason))
              : new GrpcError(
                  code,
                  details,
                  metadata.get("grpc-status-details-bin")[0] as Buffer | undefined,
                ),
          );
        });
      cancel = () => call.cancel();
      // The request stays open, because a server may end its response when the client ends the request.
      if (message) call.write(Buffer.from(message));
    });
  } finally {
    clearTimeout(timer);
    if (route instanceof Duplex || !isAnswered) channel.close();
    else {
      cancel();
      keepChannel(route, server, channel);
    }
  }
}
