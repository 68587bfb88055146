import { spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { connect, createServer, type Server as NetServer, type Socket } from "node:net";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { PassThrough } from "node:stream";
import ssh2, { type Connection, type ParsedKey } from "ssh2";
import type { SshTarget } from "../../../src/runtime/ssh/target.js";
import type { Connection as FakeHost } from "../../../src/runtime/ssh/types.js";

/** An SSH server, for tests. */
export interface TestServer {
  readonly target: SshTarget;
  /** Returns the number of logins so far. */
  readonly logins: () => number;
  /** Breaks every connection, as a network failure would. */
  readonly breakConnections: () => void;
  close(): Promise<void>;
}

/** An ssh agent with one key, for tests. */
export interface TestAgent {
  readonly socket: string;
  /** The public key in authorized_keys format. */
  readonly publicKey: string;
  /** The private key in OpenSSH format. */
  readonly privateKey: string;
  close(): Promise<void>;
}

/** Generates an Ed25519 key pair in OpenSSH format. */
export function newKey(): { readonly private: string; readonly public: string } {
  return ssh2.utils.generateKeyPairSync("ed25519");
}

function parse(key: string): ParsedKey {
  const parsed = ssh2.utils.parseKey(key);
  if (parsed instanceof Error) throw parsed;
  return parsed;
}

/** Starts an agent that holds one new key. */
export async function startAgent(): Promise<TestAgent> {
  const directory = await mkdtemp(join(tmpdir(), "consortium-agent-"));
  const socket = join(directory, "agent");
  const pair = newKey();
  const key = parse(pair.private);
  const server = createServer((client) => {
    const protocol = new ssh2.AgentProtocol(false);
    protocol.on("identities", (request) => protocol.getIdentitiesReply(request, [key]));
    protocol.on("sign", (request, _publicKey, data) => protocol.signReply(request, key.sign(data)));
    client.on("error", () => {});
    protocol.on("error", () => client.destroy());
    client.pipe(protocol).pipe(client);
  });
  await listen(server, socket);
  return {
    socket,
    publicKey: pair.public,
    privateKey: pair.private,
    async close() {
      server.close();
      await rm(directory, { recursive: true, force: true });
    },
  };
}

/** A fault that a test server simulates. Login works with all faults except `silent`. */
export type Fault =
  /** Accepts TCP and sends nothing. */
  | "silent"
  /** Stops reading after the login but keeps the connection open, as in a network partition. */
  | "frozen"
  /** Ignores all channel requests, for both commands and sockets. */
  | "no-channel"
  /** Accepts all commands and socket connections, and never sends data on them. */
  | "stuck"
  /** Sends endless output on every channel. */
  | "flood";

export interface TestServerOptions {
  /** Default: none. */
  readonly fault?: Fault;
  /** The socket to which all socket paths are forwarded. Default: the requested path. */
  readonly socket?: string;
  /** Serves all commands and sockets, instead of this machine. */
  readonly fake?: FakeHost;
  /** The public key that may log in. */
  readonly authorized: string;
  /** A host key to pin, offered after the server's own Ed25519 key. */
  readonly secondHostKey?: { readonly private: string; readonly public: string };
  /** Concurrent sessions per connection, like sshd's MaxSessions. Default: no limit. */
  readonly maxSessions?: number;
}

/** Starts an SSH server on loopback that runs commands with `sh -c` and forwards TCP and Unix sockets. */
export async function startServer(options: TestServerOptions): Promise<TestServer> {
  const hostKey = newKey();
  const pinned = options.secondHostKey ?? hostKey;
  const authorized = parse(options.authorized);
  let logins = 0;
  const sockets = new Set<Socket>();
  const server = new ssh2.Server({ hostKeys: [...new Set([hostKey.private, pinned.private])] }, (client) => {
    let sessions = 0;
    client.on("error", () => {});
    client.on("authentication", (context) => {
      const isAuthorizedKey =
        context.method === "publickey" && context.key.data.equals(authorized.getPublicSSH());
      if (!isAuthorizedKey) return context.reject(["publickey"]);
      if (context.signature !== undefined && context.blob !== undefined) {
        if (authorized.verify(context.blob, context.signature) !== true) return context.reject();
        logins += 1;
      }
      context.accept();
    });
    client.on("ready", () => {
      if (options.fault !== undefined) return misbehave(client, options.fault);
      if (options.fake) return serveFake(client, options.fake);
      client.on("session", (accept, reject) => {
        if (sessions >= (options.maxSessions ?? Number.POSITIVE_INFINITY)) return reject();
        sessions += 1;
        const session = accept();
        session.once("close", () => {
          sessions -= 1;
        });
        session.on("exec", (acceptExec, _reject, { command }) => {
          const channel = acceptExec();
          const child = spawn("sh", ["-c", command], { detached: true });
          session.on("signal", (_accept: unknown, _reject: unknown, info: { name: string }) => {
            if (child.pid !== undefined) process.kill(-child.pid, `SIG${info.name}` as NodeJS.Signals);
          });
          child.stdin.on("error", () => {});
          channel.on("error", () => {});
          channel.pipe(child.stdin);
          child.stdout.pipe(channel, { end: false });
          child.stderr.pipe(channel.stderr, { end: false });
          child.on("close", (code, signal) => {
            if (code === null) channel.exit(signal?.replace("SIG", "") ?? "KILL");
            else channel.exit(code);
            channel.end();
          });
        });
      });
      client.on("tcpip", (accept, reject, info) =>
        splice(connect(info.destPort, info.destIP), accept, reject),
      );
      client.on("openssh.streamlocal", (accept, reject, info) =>
        splice(connect(options.socket ?? info.socketPath), accept, reject),
      );
    });
  });
  server.on("connection", () => {});
  const front = createServer((socket) => {
    sockets.add(socket);
    socket.setNoDelay().on("error", () => {});
    socket.once("close", () => sockets.delete(socket));
    if (options.fault !== "silent") server.injectSocket(socket);
  });
  await listen(front, { host: "127.0.0.1", port: 0 });
  const address = front.address();
  if (address === null || typeof address === "string") throw new Error("no port");
  const breakConnections = () => {
    for (const socket of sockets) socket.destroy();
  };
  return {
    target: { host: "127.0.0.1", port: address.port, user: userInfo().username, hostKey: pinned.public },
    logins: () => logins,
    breakConnections,
    async close() {
      breakConnections();
      await new Promise<void>((resolve) => front.close(() => resolve()));
    },
  };
}

function serveFake(client: Connection, fake: FakeHost): void {
  client.on("session", (accept) =>
    accept().on("exec", async (acceptExec, _reject, { command }) => {
      const channel = acceptExec();
      // The inverse of `loginCommand`.
      const line = (command.split("'").at(-2) ?? "").replace(/\\0(\d{3})/g, (_, code) =>
        String.fromCharCode(Number.parseInt(code, 8)),
      );
      const [, errorMarker, marker, sent = ""] = /^echo (\S+) >&2; echo (\S+); (.*)$/s.exec(line) ?? [];
      const { code, stdout, stderr } = await fake.exec(sent, { stdin: channel.pipe(new PassThrough()) });
      channel.stderr.write(`${errorMarker}\n${stderr}`);
      channel.write(`${marker}\n${stdout}`);
      channel.exit(code);
      channel.end();
    }),
  );
  const forward = async (channel: Duplex, opened: Promise<Duplex>) =>
    channel
      .on("error", () => {})
      .pipe(await opened)
      .pipe(channel);
  client.on("tcpip", (accept, _reject, to) => forward(accept(), fake.connectTcp(to.destIP, to.destPort)));
  client.on("openssh.streamlocal", (accept, _reject, to) =>
    forward(accept(), fake.connectUnix(to.socketPath)),
  );
}

function misbehave(client: Connection, fault: Fault): void {
  // Without a listener ssh2 would refuse the channel.
  const open = (accept: () => Duplex) => {
    if (fault === "no-channel") return;
    const channel = accept();
    channel.on("error", () => {}).resume();
    if (fault === "flood") flood(channel);
  };
  client.on("session", (accept) => {
    if (fault === "no-channel") return;
    accept().on("exec", open);
  });
  client.on("tcpip", open);
  client.on("openssh.streamlocal", open);
  if (fault === "frozen") (client as unknown as { _sock: Socket })._sock.pause();
}

/** One chunk of the `flood` fault's output. Tests read it both as Docker log frames and as text without line breaks. */
const floodChunk = Buffer.alloc(64 * 1024, "x");

function flood(channel: Duplex): void {
  const more = () => {
    while (channel.writable && channel.write(floodChunk));
  };
  channel.on("drain", more);
  more();
}

function splice(socket: Socket, accept: () => Duplex, reject: () => void): void {
  socket.once("error", () => reject());
  socket.once("connect", () => {
    const channel = accept();
    socket.removeAllListeners("error");
    socket.on("error", () => channel.destroy());
    channel.on("error", () => socket.destroy());
    channel.pipe(socket).pipe(channel);
  });
}

function listen(server: NetServer, at: string | { host: string; port: number }): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(at, () => resolve());
  });
}
