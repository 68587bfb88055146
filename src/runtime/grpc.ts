import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { finished } from "node:stream";
import type { ServiceError } from "@grpc/grpc-js";
import { limits } from "./limits.js";
import { socketDirectory } from "./socket-directory.js";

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

/** A gRPC server, by the name and the CA (PEM) of its TLS certificate. */
export interface GrpcServer {
  readonly name: string;
  /** Absent if the server does not use TLS. */
  readonly ca?: string;
}

/**
 * Sends one message to a gRPC method through a TCP tunnel, returns the first response, and closes the tunnel.
 * @param path the method's path, e.g. `/orderer.AtomicBroadcast/Deliver`
 * @param message undefined if the server sends the first message
 * @param seconds timeout after the TLS handshake, extended by the transfer time of the sent and received bytes
 * @param isLast receives each response of a stream, until it accepts one. The timeout applies to each
 * @throws GrpcError, or Error if the connection fails or the call times out
 */
export async function grpcCall(
  tunnel: Duplex,
  { name, ca }: GrpcServer,
  path: string,
  message: Uint8Array | undefined,
  seconds: number = limits.answerSeconds,
  isLast: (response: Uint8Array) => boolean = () => true,
): Promise<Uint8Array> {
  let isConnected = false;
  let received = 0;
  let timer: NodeJS.Timeout | undefined;
  tunnel.on("error", () => {});
  const { Client, credentials, connectivityState, status } = await import("./grpc-library.js");
  // The library cannot use an open stream. The socket is in a directory with mode 0700.
  const directory = mkdtempSync(join(socketDirectory(), "grpc-"));
  const relay = createServer((socket) => {
    relay.close();
    rmSync(directory, { recursive: true, force: true });
    socket
      .on("error", () => {})
      .pipe(tunnel)
      .pipe(socket);
    tunnel.on("data", (chunk: Buffer) => {
      received += chunk.length;
    });
    finished(tunnel, () => socket.destroySoon());
  });
  const security = ca === undefined ? credentials.createInsecure() : credentials.createSsl(Buffer.from(ca));
  const client = new Client(`unix:${directory}/s`, security, {
    ...(ca !== undefined && { "grpc.ssl_target_name_override": name }),
    "grpc.default_authority": name,
    "grpc.max_receive_message_length": limits.grpcBytes,
    // With the default of 64 KiB, a block of 49 MiB takes 800 round trips.
    "grpc-node.flow_control_window": 4 * 1024 ** 2,
    "grpc.enable_retries": 0,
    "grpc.enable_channelz": 0,
    "grpc.enable_http_proxy": 0,
  });
  try {
    await once(relay.listen(`${directory}/s`), "listening");
    return await new Promise<Uint8Array>((resolve, reject) => {
      const expire = (credited: number) => {
        const total = Math.min(received, limits.grpcBytes);
        if (total === credited) return reject(new Error(`no response within ${seconds} s`));
        timer = setTimeout(expire, ((total - credited) / limits.grpcBytesPerSecond) * 1000, total);
      };
      timer = setTimeout(
        () =>
          reject(
            new Error(
              `no ${ca === undefined ? "HTTP/2" : "TLS"} handshake within ${limits.handshakeSeconds} s`,
            ),
          ),
        limits.handshakeSeconds * 1000,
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
            if (isLast(response)) return resolve(response);
            clearTimeout(timer);
            received = 0;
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
      // The request stays open, because a server may end its response when the client ends the request.
      if (message) call.write(Buffer.from(message));
    });
  } finally {
    clearTimeout(timer);
    client.close();
    relay.close();
    tunnel.destroy();
    rmSync(directory, { recursive: true, force: true });
  }
}
