import { createHash } from "node:crypto";
import { setMaxListeners } from "node:events";
import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { scaled } from "../limits.js";
import { connect } from "./connect.js";
import { SshConnection } from "./connection.js";
import { isRetryable, SshError } from "./errors.js";
import { pendingHostKey } from "./host-key.js";
import { unlessAborted } from "./on-abort.js";
import { describeTarget, type SshCredentials, type SshTarget } from "./target.js";
import type { Connection } from "./types.js";

/** The retry policy for connecting to a server. */
export interface DialPolicy {
  /** Number of attempts; -1 for no limit. Default 10, with a backoff of 0.1 s × 1.5ⁿ up to 5 s (≈ 11 s in total). */
  readonly attempts?: number;
  /** Timeout of one attempt. Default: `limits.dialSeconds`. */
  readonly perDialSeconds?: number;
  /** Timeout of the TCP connection alone, which a running server accepts even under load. Default: that of the attempt. */
  readonly connectSeconds?: number;
  /** No new attempt starts after this time, unless the server has rejected the last one. Default 60 s. */
  readonly deadlineSeconds?: number;
  /** Set if a failure is taken for the loss of the server. No pool then shortens the retries. */
  readonly isDecisive?: true;
}

/**
 * The retry policy while an operator waits. A server that is off costs 5 s, in which TCP sends three packets. Only a
 * quick failure is retried, such as that of a server that rejects concurrent logins.
 */
export const interactiveDialPolicy: DialPolicy = {
  attempts: 3,
  connectSeconds: 5,
  perDialSeconds: 15,
  deadlineSeconds: 2,
};

/** The retry policy and credentials for one connection. */
export interface ConnectionOptions extends DialPolicy {
  readonly credentials?: SshCredentials;
  /** Credentials for the jump host, if they differ from those for the server. */
  readonly jumpCredentials?: SshCredentials;
  /** Ends the caller's retries. The connection stays open for others. */
  readonly signal?: AbortSignal;
}

/**
 * How long a rejected login answers for a server. Since 9.8, sshd adds a penalty of 5 s to a client's address for each
 * one, and blocks the address once 15 s are outstanding (`PerSourcePenalties`).
 */
const rejectionValidMs = 10_000;

/**
 * One SSH connection for each server, shared by all users of the pool. A lost connection is reopened on its next use.
 * Commands are never retried.
 */
export class SshPool {
  readonly #connections = new Map<string, Promise<SshConnection>>();
  readonly #retired = new Set<SshConnection>();
  readonly #stop = new AbortController();

  constructor() {
    setMaxListeners(0, this.#stop.signal);
  }

  /** Returns a handle that connects on first use. It lasts as long as the pool, so closing it has no effect. */
  link(target: SshTarget, options: ConnectionOptions = {}): Connection {
    const now = () => this.connection(target, options);
    return {
      exec: async (command, exec) => (await now()).exec(command, exec),
      connectTcp: async (host, port) => (await now()).connectTcp(host, port),
      connectUnix: async (path) => (await now()).connectUnix(path),
      close: async () => {},
    };
  }

  /** Makes later calls log in again. Running commands and streams continue. */
  retire(connection: SshConnection): void {
    this.#retired.add(connection);
  }

  /** Concurrent callers share one attempt, but each retries by its own policy. */
  async #attempt(target: SshTarget, options: ConnectionOptions): Promise<SshConnection> {
    const key = keyOf(target, options);
    const known = this.#connections.get(key);
    if (known !== undefined) {
      const connection = await known;
      // Long jobs must not keep a lease's renewal from running.
      if (connection.isBlocked) this.retire(connection);
      if (connection.open && !this.#retired.has(connection)) return connection;
      if (this.#connections.get(key) === known) this.#connections.delete(key);
      return this.#attempt(target, options);
    }
    const forget = () => {
      if (this.#connections.get(key) === created) this.#connections.delete(key);
    };
    const created = this.#dialOnce(target, options, forget);
    this.#connections.set(key, created);
    created.catch((error: unknown) => {
      if (error instanceof SshError && error.failure === "authentication")
        setTimeout(forget, rejectionValidMs).unref();
      else forget();
    });
    return created;
  }

  /** Closes every connection. Pending attempts fail with "aborted". */
  async close(): Promise<void> {
    this.#stop.abort();
    const all = [...this.#connections.values(), ...[...this.#retired].map(async (one) => one)];
    this.#connections.clear();
    await Promise.all(all.map((created) => created.then((connection) => connection.close()).catch(() => {})));
  }

  /** Returns the live connection to a server, opening it if needed. @throws SshError */
  async connection(target: SshTarget, options: ConnectionOptions = {}): Promise<SshConnection> {
    if (target.hostKey === pendingHostKey)
      throw new SshError(
        "unreachable",
        "the server's machine does not exist or has not booted. Run pulumi up. If it never boots, first remove the server from the stack file",
      );
    const { signal, ...shared } = options;
    const cancelled = () => new SshError("aborted", `${describeTarget(target)}: connecting was cancelled`);
    const attempts = options.attempts ?? 10;
    const deadline = Date.now() + scaled(options.deadlineSeconds ?? 60) * 1000;
    // Connect to the jump host first. Otherwise, each attempt here would repeat all of the jump host's retries.
    if (target.jump !== undefined) await this.connection(target.jump, jumpOptions(options));
    for (let attempt = 1, waitMs = 100; ; attempt += 1, waitMs = Math.min(waitMs * 1.5, 5000)) {
      if (this.#stop.signal.aborted || signal?.aborted) throw cancelled();
      try {
        return await unlessAborted(signal, this.#attempt(target, shared));
      } catch (error) {
        if (signal?.aborted) throw cancelled();
        const isRejected = attempts >= 0 && error instanceof SshError && error.failure === "handshake";
        const last =
          (attempts >= 0 && attempt >= attempts) || (!isRejected && Date.now() + waitMs > deadline);
        if (!isRetryable(error) || last) {
          if (attempt > 1 && error instanceof SshError)
            throw new SshError(error.failure, `${error.message} (tried ${attempt} times)`, { cause: error });
          throw error;
        }
      }
      await sleep(waitMs, undefined, { signal }).catch(() => {});
    }
  }

  async #through(jump: SshTarget, target: SshTarget, options: ConnectionOptions): Promise<Duplex> {
    const connection = await this.connection(jump, jumpOptions(options));
    const seconds = options.connectSeconds && scaled(options.connectSeconds);
    return connection.connectTcp(target.host, target.port, seconds).catch((cause: unknown) => {
      if (!(cause instanceof SshError) || !["channel", "prohibited", "timeout"].includes(cause.failure))
        throw cause;
      // A failed forward on the jump host means that the target is unreachable.
      throw new SshError("unreachable", `${describeTarget(target)}: cannot be reached: ${cause.message}`, {
        cause,
      });
    });
  }

  async #dialOnce(target: SshTarget, options: ConnectionOptions, closed: () => void): Promise<SshConnection> {
    const sock = target.jump === undefined ? undefined : await this.#through(target.jump, target, options);
    // A jump host only half-closes the channel of a server that has gone, and ssh2 then sends no more keepalives.
    sock?.once("end", () => sock.destroy());
    const client = await connect(target, {
      signal: this.#stop.signal,
      ...(options.credentials === undefined ? {} : { credentials: options.credentials }),
      ...(options.perDialSeconds === undefined ? {} : { timeoutSeconds: scaled(options.perDialSeconds) }),
      ...(options.connectSeconds === undefined ? {} : { connectSeconds: scaled(options.connectSeconds) }),
      ...(sock === undefined ? {} : { sock }),
    });
    return new SshConnection(client, describeTarget(target), closed);
  }
}

/** Returns the options that apply to a jump host. */
function jumpOptions({ credentials, jumpCredentials, ...policy }: ConnectionOptions): ConnectionOptions {
  const login = jumpCredentials ?? credentials;
  return login === undefined ? policy : { ...policy, credentials: login };
}

/**
 * Returns a connection's cache key: the same server, user, host key and credentials share a connection. The host key's
 * comment is ignored.
 */
function keyOf(target: SshTarget, { credentials, jumpCredentials }: ConnectionOptions): string {
  const logins = [credentials ?? {}, target.jump === undefined ? {} : (jumpCredentials ?? {})];
  const hops: unknown[] = [];
  for (let hop: SshTarget | undefined = target; hop !== undefined; hop = hop.jump)
    hops.push([
      hop.host,
      hop.port,
      hop.user,
      hop.hostKey.trim().split(/\s+/, 2),
      hop.keyFile,
      hop.proxyCommand,
    ]);
  return createHash("sha256")
    .update(JSON.stringify([hops, logins]))
    .digest("hex");
}
