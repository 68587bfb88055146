/** gRPC channels over tunnels. Opening one costs four round trips, so the next call to the same server may reuse it. */

import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { type Duplex, finished } from "node:stream";
import type { Client } from "@grpc/grpc-js";
import { limits } from "./limits.js";
import { socketDirectory } from "./socket-directory.js";
import { withTimeout } from "./timeout.js";

/** A gRPC server, by the name and the CA (PEM) of its TLS certificate. */
export interface GrpcServer {
  readonly name: string;
  /** Absent if the server does not use TLS. */
  readonly ca?: string;
}

/** How to open tunnels to one server. */
export interface GrpcRoute {
  /** Calls share channels only if they have the same owner, whose end closes its tunnels. */
  readonly owner: object;
  /** The server's `host:port`. */
  readonly endpoint: string;
  /** Timeout for the tunnel, and then for the handshake. Nothing was sent when it expires. Default: that of each step. */
  readonly connectSeconds?: number | undefined;
  dial(): Promise<Duplex>;
}

/** A channel that serves one call at a time. */
export interface GrpcChannel {
  readonly client: Client;
  readonly tunnel: Duplex;
  /** The bytes that have arrived since the caller last set this to 0. */
  received: number;
  isReady(): boolean;
  close(): void;
}

/** A channel is dropped after this time without a call, because its link may have failed unnoticed. */
const idleMs = 5000;

const idle = new WeakMap<
  object,
  Map<string, { readonly channel: GrpcChannel; readonly timer: NodeJS.Timeout }>
>();

const keyOf = ({ endpoint }: GrpcRoute, { name, ca }: GrpcServer) => JSON.stringify([endpoint, name, ca]);

/** Returns an idle channel of this route, or else a new one. */
export async function takeChannel(route: GrpcRoute, server: GrpcServer): Promise<GrpcChannel> {
  const key = keyOf(route, server);
  const { channel, timer } = idle.get(route.owner)?.get(key) ?? {};
  idle.get(route.owner)?.delete(key);
  clearTimeout(timer);
  if (channel?.isReady()) return channel;
  channel?.close();
  return openChannel(await dialInTime(route), server);
}

function dialInTime({ dial, connectSeconds }: GrpcRoute): Promise<Duplex> {
  if (connectSeconds === undefined) return dial();
  const dialling = dial();
  return withTimeout(connectSeconds, dialling, () => {
    dialling.then((late) => late.on("error", () => {}).destroy()).catch(() => {});
    return new Error(`no connection within ${connectSeconds} s`);
  });
}

/** Offers a channel to the next call of this route. */
export function keepChannel(route: GrpcRoute, server: GrpcServer, channel: GrpcChannel): void {
  const channels = idle.getOrInsert(route.owner, new Map());
  const key = keyOf(route, server);
  if (channels.has(key)) channel.close();
  else channels.set(key, { channel, timer: setTimeout(channel.close, idleMs).unref() });
}

/** Returns a channel that connects through this tunnel at its first call. Closing it closes the tunnel. */
export async function openChannel(tunnel: Duplex, { name, ca }: GrpcServer): Promise<GrpcChannel> {
  tunnel.on("error", () => {});
  const { Client, credentials, connectivityState } = await import("./grpc-library.js");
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
      channel.received += chunk.length;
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
  const channel: GrpcChannel = {
    client,
    tunnel,
    received: 0,
    isReady: () =>
      tunnel.writable && client.getChannel().getConnectivityState(false) === connectivityState.READY,
    close() {
      client.close();
      relay.close();
      tunnel.destroy();
      rmSync(directory, { recursive: true, force: true });
    },
  };
  await once(relay.listen(`${directory}/s`), "listening").catch((error: unknown) => {
    channel.close();
    throw error;
  });
  return channel;
}
