import { chmod, mkdtemp, rm } from "node:fs/promises";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Duplex, PassThrough, pipeline } from "node:stream";
import { noLimit } from "../limits.js";
import { messageOf, SshError, type SshFailure } from "./errors.js";
import { FrameReader, frame, readLine, writeFrame } from "./frames.js";
import type { SshPool } from "./pool.js";
import type { SshTarget } from "./target.js";

/** The first line on a broker connection. */
export type BrokerRequest = { readonly target: SshTarget } & (
  | { readonly kind: "connect" | "disconnect" }
  | {
      readonly kind: "exec";
      readonly command: string;
      /** Default: no limit. */
      readonly timeoutSeconds?: number;
      readonly env?: Readonly<Record<string, string>>;
    }
  | { readonly kind: "tcp"; readonly host: string; readonly port: number }
  | { readonly kind: "unix"; readonly path: string }
);

/** The broker's response line. On success, it is followed by frames (exec) or by the raw stream (tcp, unix). */
export type BrokerResponse =
  | { readonly ok: true }
  | { readonly ok: false; readonly failure: SshFailure; readonly message: string };

export interface BrokerServer {
  /** The Unix socket to connect to (mode 0600, in a directory of mode 0700). */
  readonly path: string;
  close(): Promise<void>;
}

/**
 * Starts the SSH broker, which shares a pool's connections with other processes of the same user. Logins use the SSH
 * agent of this process. A client specifies the server and its pinned host key, as it would for a direct connection.
 */
export async function serveBroker(pool: SshPool): Promise<BrokerServer> {
  const directory = await mkdtemp(join(tmpdir(), "consortium-ssh-"));
  await chmod(directory, 0o700);
  const path = join(directory, "broker");
  const sockets = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
    socket.on("error", () => socket.destroy());
    serve(pool, socket).catch((error: unknown) => {
      if (!socket.destroyed) socket.end(`${JSON.stringify(errorResponse(error))}\n`);
    });
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(path, resolve);
  });
  await chmod(path, 0o600);
  server.unref();
  return {
    path,
    async close() {
      for (const socket of sockets) socket.destroy();
      await new Promise<void>((resolve) => server.close(() => resolve()));
      await rm(directory, { recursive: true, force: true });
    },
  };
}

async function serve(pool: SshPool, socket: Socket): Promise<void> {
  const request = JSON.parse(await readLine(socket)) as BrokerRequest;
  const connection = await pool.connection(request.target);
  switch (request.kind) {
    case "connect":
      socket.end(responseLine({ ok: true }));
      return;
    case "disconnect":
      await connection.close();
      socket.end(responseLine({ ok: true }));
      return;
    case "tcp":
      splice(socket, await connection.connectTcp(request.host, request.port));
      return;
    case "unix":
      splice(socket, await connection.connectUnix(request.path));
      return;
    case "exec":
      break;
    default:
      throw new SshError("target", `the broker does not support the request ${JSON.stringify(request)}`);
  }
  socket.write(responseLine({ ok: true }));
  const stdin = new PassThrough();
  const abort = new AbortController();
  const reader = new FrameReader();
  socket.on("data", (piece: Buffer) => {
    for (const { kind, payload } of reader.push(piece)) {
      if (kind === frame.stdin && !stdin.write(payload)) {
        socket.pause();
        stdin.once("drain", () => socket.resume());
      } else if (kind === frame.stdinEnd) stdin.end();
    }
  });
  socket.once("close", () => abort.abort());
  socket.once("end", () => abort.abort());
  // The client may have disconnected during the connection attempt.
  if (socket.destroyed) abort.abort();
  socket.resume();
  try {
    const { code, preamble } = await connection.exec(request.command, {
      stdin,
      signal: abort.signal,
      onStdout: (chunk) => sendFrame(socket, frame.stdout, chunk),
      onStderr: (chunk) => sendFrame(socket, frame.stderr, chunk),
      timeoutSeconds: request.timeoutSeconds ?? noLimit,
      ...(request.env === undefined ? {} : { env: request.env }),
    });
    writeFrame(socket, frame.exit, Buffer.from(JSON.stringify({ code, preamble })));
  } catch (error) {
    if (!socket.destroyed) writeFrame(socket, frame.exit, Buffer.from(JSON.stringify(errorResponse(error))));
  }
  stdin.destroy();
  socket.end();
}

/** Sends a frame. Returns a promise for backpressure if the client is slower than the server. */
function sendFrame(socket: Socket, kind: number, chunk: Buffer): Promise<void> | undefined {
  if (writeFrame(socket, kind, chunk) || socket.destroyed) return undefined;
  return new Promise((resolve) => {
    const done = () => {
      socket.off("drain", done);
      socket.off("close", done);
      resolve();
    };
    socket.once("drain", done);
    socket.once("close", done);
  });
}

/** Pipes the client and a forwarded socket in both directions, with backpressure and without dropping sent data. */
function splice(socket: Socket, channel: Duplex): void {
  socket.write(responseLine({ ok: true }));
  const ended = () => {};
  pipeline(socket, channel, ended);
  pipeline(channel, socket, ended);
}

function responseLine(line: BrokerResponse): string {
  return `${JSON.stringify(line)}\n`;
}

function errorResponse(error: unknown): BrokerResponse & { ok: false } {
  return {
    ok: false,
    failure: error instanceof SshError ? error.failure : "target",
    message: messageOf(error),
  };
}
