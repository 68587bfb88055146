import { Agent, type ClientRequestArgs, type IncomingMessage, request } from "node:http";
import { connect as connectNet } from "node:net";
import type { Duplex } from "node:stream";
import { limits, noLimit } from "../../../src/runtime/limits.js";
import { SshError } from "../../../src/runtime/ssh/errors.js";
import type { SshPool } from "../../../src/runtime/ssh/pool.js";
import { describeTarget } from "../../../src/runtime/ssh/target.js";
import { parseSshHost } from "./ssh-options.js";

/** The address of a Docker daemon. */
export interface DaemonAddress {
  /** The server's name in messages. */
  readonly server: string;
  connect(): Promise<Duplex>;
}

/** The Docker socket on a server reached over SSH. */
const remoteSocket = "/var/run/docker.sock";

/** Maximum number of concurrent connections per daemon. */
const connectionsPerDaemon = 8;

/** Parses a Docker host (`ssh://`, `unix://`, `tcp://`). @throws Error if it is unsupported */
export function daemonAddress(host: string, sshOpts: readonly string[], pool: SshPool): DaemonAddress {
  const url = new URL(host);
  switch (url.protocol) {
    case "ssh:": {
      const { target, options } = parseSshHost(host, sshOpts);
      const connection = pool.link(target, options);
      return {
        server: describeTarget(target),
        connect: async () => asSocket(await connection.connectUnix(remoteSocket)),
      };
    }
    case "unix:":
      return { server: host, connect: () => local({ path: url.pathname }) };
    case "tcp:":
      return { server: host, connect: () => local({ host: url.hostname, port: Number(url.port || 2375) }) };
    default:
      throw new Error(`docker host ${host}: use ssh://user@host:port, unix:///path or tcp://host:port`);
  }
}

function local(at: { path: string } | { host: string; port: number }): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const socket = connectNet(at);
    socket.once("error", reject);
    socket.once("connect", () => {
      socket.off("error", reject);
      resolve(socket);
    });
  });
}

/** Adds no-op versions of the socket methods that node:http calls and an SSH channel lacks. */
function asSocket(channel: Duplex): Duplex {
  const self = () => channel;
  return Object.assign(channel, {
    setKeepAlive: self,
    setNoDelay: self,
    ref: self,
    unref: self,
    destroySoon: () => channel.end(),
  });
}

/** One HTTP exchange with a daemon. */
export interface Exchange {
  readonly method: "GET" | "POST" | "PUT" | "DELETE" | "HEAD";
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Buffer;
  readonly signal?: AbortSignal;
  /**
   * Idle timeout, before and during the response. Defaults to `limits.lookSeconds` for reads and
   * `limits.dockerSeconds` for writes. Use `noLimit` for calls that wait for an event.
   */
  readonly silenceSeconds?: number;
}

/** HTTP over keep-alive connections to one daemon. */
export class Transport {
  readonly server: string;
  readonly #agent: Agent;

  constructor(address: DaemonAddress) {
    this.server = address.server;
    this.#agent = new Agent({ keepAlive: true, maxSockets: connectionsPerDaemon });
    Object.assign(this.#agent, {
      createConnection(_options: unknown, done: (error: Error | null, stream?: Duplex) => void) {
        address.connect().then(
          (stream) => done(null, stream),
          (error: Error) => done(error),
        );
      },
    });
  }

  /** Sends a request and returns the response with its body unread. @throws Error that names the server */
  async send(exchange: Exchange): Promise<IncomingMessage> {
    for (let stale = 0; ; stale += 1) {
      try {
        return await this.#once(exchange);
      } catch (error) {
        // Retry if the daemon closed a keep-alive connection just as it was reused, before any response.
        if (!(error instanceof StaleConnectionError) || stale > connectionsPerDaemon) throw error;
      }
    }
  }

  close(): void {
    this.#agent.destroy();
  }

  #once({ method, path, headers, body, signal, silenceSeconds }: Exchange): Promise<IncomingMessage> {
    const usual = method === "GET" || method === "HEAD" ? limits.lookSeconds : limits.dockerSeconds;
    const seconds = silenceSeconds ?? usual;
    return new Promise((resolve, reject) => {
      const options: ClientRequestArgs = {
        agent: this.#agent,
        host: "docker",
        method,
        path,
        headers: {
          ...headers,
          ...(body === undefined ? {} : { "content-length": String(body.length) }),
        },
        ...(seconds === noLimit ? {} : { timeout: seconds * 1000 }),
      };
      let reply: IncomingMessage | undefined;
      const sent = request(signal === undefined ? options : { ...options, signal }, (response) => {
        reply = response;
        resolve(response);
      });
      sent.once("timeout", () => {
        const silent = new SshError(
          "timeout",
          `${this.server}: the Docker daemon sent no data for ${seconds} s (${method} ${path.split("?")[0]}). On the server, run: docker info; systemctl status docker`,
        );
        reply?.destroy(silent);
        sent.destroy(silent);
      });
      sent.once("error", (error: NodeJS.ErrnoException) => {
        if (signal?.aborted) reject(new SshError("aborted", `${this.server}: cancelled`));
        else if (error instanceof SshError) reject(error);
        else if (sent.reusedSocket && /^(ECONNRESET|EPIPE)$/.test(error.code ?? ""))
          reject(new StaleConnectionError(error.message));
        else
          reject(
            new Error(
              `${this.server}: the Docker daemon cannot be reached (${error.message}). Check that dockerd runs and that the user is in the docker group`,
            ),
          );
      });
      sent.end(body);
    });
  }
}

class StaleConnectionError extends Error {}
