import { createPublicKey, type KeyObject } from "node:crypto";
import { connect, createServer, type Server, type TLSSocket } from "node:tls";
import { z } from "zod";
import { type Credentials, commonName } from "./certificates.js";
import { type Group, type Message, message } from "./group.js";
import { parsed } from "./json-rpc.js";
import { type Log, shortNodeId } from "./log.js";
import { evaluateConnection } from "./sessions.js";

/** Milliseconds between two rounds of dialling (upstream's CHECK_INTERVAL). */
const roundMs = 10_000;
/** As upstream, a session is closed after it has been silent for this long. */
const idleMs = 60_000;

/** Milliseconds until a node's first and next round of dialling. */
const schedules = {
  "at once": { first: () => 0, next: () => roundMs },
  /** All nodes dial at multiples of 10 s. */
  together: { first: () => roundMs - (Date.now() % roundMs), next: () => roundMs - (Date.now() % roundMs) },
  /** Two nodes that once dialled each other simultaneously do not repeat it. */
  "with jitter": { first: () => 0, next: () => roundMs + Math.random() * 500 },
};
export type Dialling = keyof typeof schedules;

/** Each side announces its node id, because a 3.x certificate does not contain it. Repeated as a heartbeat. */
const line = z.union([message, z.strictObject({ type: z.literal("hello"), nodeId: z.string() })]);

/** Returns the TLS options of a node or SDK. They select TLS 1.2, because TLS 1.3 does not support secp256k1. */
export function peerTls({ key, certificate, authority }: Credentials) {
  return {
    minVersion: "TLSv1.2",
    maxVersion: "TLSv1.2",
    ecdhCurve: "secp256k1:prime256v1:X25519",
    key,
    cert: certificate,
    ca: authority,
  } as const;
}

/** A connected node. */
export interface Session {
  /** The id that the certificate yields. */
  readonly id: string;
  readonly endpoint: string;
  readonly agency: string;
  readonly node: string;
}

/** Options of the P2P port. */
export interface PeersOptions {
  readonly config: Parameters<typeof evaluateConnection>[3] & {
    readonly p2p: { readonly ip: string; readonly port: number };
    /** `host:port` of the nodes this one dials. */
    readonly peers: readonly string[];
  };
  readonly credentials: Credentials;
  readonly nodeId: string;
  readonly log: Log;
  readonly dialling: Dialling;
  readonly group: Group;
  /** Returns the id of a certificate's key. @throws Error if the key is not acceptable */
  identify(key: KeyObject): string;
}

/** Mutual TLS sessions with other nodes, one per node. They carry the messages of a group and drive its timers. */
export class Peers {
  readonly #options: PeersOptions;
  readonly #sessions = new Map<string, Session & { readonly socket: TLSSocket }>();
  readonly #routes = new Map<string, TLSSocket>();
  readonly #ownId: string;
  /** The peer addresses that turned out to belong to this node when it dialled them. */
  readonly #selves = new Set<string>();
  readonly #dialled = new Map<string, string>();
  #server: Server | undefined;
  #timer: NodeJS.Timeout | undefined;
  #intervals: NodeJS.Timeout[] = [];

  constructor(options: PeersOptions) {
    this.#options = options;
    this.#ownId = options.identify(createPublicKey(options.credentials.certificate));
  }

  get sessions(): readonly Session[] {
    return [...this.#sessions.values()];
  }

  /** Ids of the connected nodes, whether or not they are registered. */
  get nodeIds(): readonly string[] {
    return [...this.#routes.keys()];
  }

  /** Listens and starts dialling. Rejects if the port is in use. */
  async start(): Promise<void> {
    const { config, credentials, log, dialling, group } = this.#options;
    const server = createServer(
      {
        ...peerTls(credentials),
        requestCert: true,
        rejectUnauthorized: true,
      },
      (socket) => {
        const endpoint = `${socket.remoteAddress}:${socket.remotePort}`;
        log.write("info", `[NETWORK][Host]handshakeServer succ,remote endpoint=${endpoint}`);
        this.#open(socket, endpoint, undefined);
      },
    );
    server.on("connection", (socket) => {
      log.write("info", `[NETWORK][Host]P2P Recv Connect, From=${socket.remoteAddress}:${socket.remotePort}`);
      log.write("info", `[NETWORK][Host]P2P StartAccept,Host=${config.p2p.ip}:${config.p2p.port}`);
    });
    server.on("tlsClientError", (error, socket) =>
      log.write(
        "error",
        `[NETWORK][Host]handshakeServer failed,endpoint=${socket.remoteAddress}:${socket.remotePort},what=${error.message}`,
      ),
    );
    await listening(server, config.p2p, "p2p.listen_port");
    this.#server = server;
    this.#timer = setTimeout(() => this.#round(), schedules[dialling].first());
    this.#intervals = [setInterval(() => group.tick(), 1000), setInterval(() => group.seal(), 100)];
  }

  send(to: string, payload: Message): void {
    this.#routes.get(to)?.write(`${JSON.stringify(payload)}\n`);
  }

  stop(): void {
    for (const interval of this.#intervals) clearInterval(interval);
    clearTimeout(this.#timer);
    this.#server?.close();
    for (const { socket } of this.#sessions.values()) socket.destroy();
  }

  #round(): void {
    const { config, log, dialling } = this.#options;
    for (const endpoint of config.peers) {
      const known = this.#dialled.get(endpoint);
      if (this.#selves.has(endpoint) || (known !== undefined && this.#sessions.has(known))) continue;
      this.#dial(endpoint);
    }
    log.write("info", `[P2P][Service] heartBeat,connected count=${this.#sessions.size}`);
    for (const { socket } of this.#sessions.values()) this.#announce(socket);
    this.#timer = setTimeout(() => this.#round(), schedules[dialling].next());
  }

  #announce(socket: TLSSocket): void {
    socket.write(`${JSON.stringify({ type: "hello", nodeId: this.#options.nodeId })}\n`);
  }

  #dial(endpoint: string): void {
    const { log, credentials } = this.#options;
    log.write("info", `[NETWORK][Host]Connecting to node,endpoint=${endpoint}`);
    const [, host = "", port = ""] = /^\[?(.*?)\]?:(\d+)$/.exec(endpoint) ?? [];
    const socket = connect({
      ...peerTls(credentials),
      host,
      port: Number(port),
      // Node certificates contain no host names. Like upstream, verify only the chain.
      checkServerIdentity: () => undefined,
    });
    const timer = setTimeout(() => socket.destroy(new Error("no response in 5 s")), 5000);
    socket.once("secureConnect", () => {
      clearTimeout(timer);
      socket.removeAllListeners("error");
      log.write(
        "info",
        `[NETWORK][Host]handshakeClient succ,local endpoint=${socket.localAddress}:${socket.localPort}`,
      );
      this.#open(socket, endpoint, endpoint);
    });
    socket.once("error", (error) => {
      clearTimeout(timer);
      log.write(
        "error",
        `[NETWORK][Host]TCP Connection refused by node,endpoint=${endpoint},message=${error.message}`,
      );
    });
  }

  #open(socket: TLSSocket, endpoint: string, dialled: string | undefined): void {
    const { identify, log, config } = this.#options;
    const certificate = socket.getPeerX509Certificate();
    socket.on("error", (error) =>
      log.write("warning", `[NETWORK][Session]doRead error,endpoint=${endpoint},message=${error.message}`),
    );
    if (!certificate) return void socket.destroy();
    let id: string;
    try {
      id = identify(certificate.publicKey);
    } catch (error) {
      log.write(
        "error",
        `[NETWORK][Host]${error instanceof Error ? error.message : "bad certificate"},endpoint=${endpoint}`,
      );
      return void socket.destroy();
    }
    if (dialled !== undefined) this.#dialled.set(dialled, id);
    const decision = evaluateConnection(this.#ownId, id, new Set(this.#sessions.keys()), config);
    if (decision !== "keep") {
      if (decision === "self" && dialled !== undefined) this.#selves.add(dialled);
      else
        log.write(
          "warning",
          `[P2P][Service] onConnect,${decision === "duplicate" ? "DuplicatePeer" : decision},drop,nodeID=${shortNodeId(id)},endpoint=${endpoint}`,
        );
      return void socket.destroy();
    }
    const session = {
      id,
      endpoint,
      agency: commonName(certificate.issuer),
      node: commonName(certificate.subject),
      socket,
    };
    this.#sessions.set(id, session);
    log.write(
      "info",
      `[NETWORK][Host]startPeerSession, Remote=${endpoint},local endpoint=${socket.localAddress}:${socket.localPort},nodeID=${shortNodeId(id)}`,
    );
    log.write("info", `[P2P][Service] Connection established,nodeID=${shortNodeId(id)},endpoint=${endpoint}`);
    this.#read(session);
    this.#announce(socket);
  }

  #read(session: Session & { readonly socket: TLSSocket }): void {
    const { log, group, nodeId } = this.#options;
    const { socket, id, endpoint } = session;
    const idle = setTimeout(() => socket.destroy(new Error("idle timeout")), idleMs);
    let from: string | undefined;
    let rest = "";
    socket.setNoDelay().setEncoding("utf8");
    socket.on("data", (text: string) => {
      idle.refresh();
      const lines = (rest + text).split("\n");
      rest = lines.pop() ?? "";
      for (const one of lines) {
        const { data: payload } = line.safeParse(parsed(one));
        if (!payload) return void socket.destroy(new Error("invalid stub message"));
        if (payload.type !== "hello") {
          if (from !== undefined) group.receive(from, payload);
        } else if (payload.nodeId !== nodeId && !this.#routes.has(payload.nodeId)) {
          from = payload.nodeId;
          this.#routes.set(from, socket);
          group.connected(from);
        }
      }
    });
    socket.on("close", () => {
      clearTimeout(idle);
      this.#sessions.delete(id);
      log.write("warning", `[NETWORK][Session]doRead error,endpoint=${endpoint},message=short read`);
      log.write(
        "warning",
        `[P2P][Service] disconnect error P2PSession,nodeID=${shortNodeId(id)},endpoint=${endpoint},errorCode=3,what=Disconnect`,
      );
      if (from === undefined) return;
      this.#routes.delete(from);
      group.disconnected(from);
    });
  }
}

/** Waits until a server listens. @throws Error that names the setting if the port is in use */
export async function listening(
  server: {
    listen(port: number, host: string): unknown;
    once(event: string, listener: (error: Error) => void): unknown;
  },
  at: { readonly ip: string; readonly port: number },
  setting: string,
): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    server.once("listening", () => resolve());
    server.once("error", (error) =>
      reject(new Error(`${setting}: cannot listen on ${at.ip}:${at.port}: ${error.message}`)),
    );
    server.listen(at.port, at.ip);
  });
}
