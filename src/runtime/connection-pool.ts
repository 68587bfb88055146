import type { Host } from "./host.js";
import { asHost, type HostOrPod } from "./pod.js";
import { type Connection, type DialPolicy, dial, SshError } from "./ssh/index.js";

/** The connections of one step. Each is opened on first use. After a failure, each use makes one new attempt. */
export class ConnectionPool {
  readonly #connections = new Map<string, Promise<Connection>>();
  readonly #policy: DialPolicy;
  readonly #end = new AbortController();
  /** Servers whose connection failed. Quorum polling retries them repeatedly. */
  readonly #failed = new Set<string>();

  /** @param policy the retry policy. The default allows a server time to come back up. */
  constructor(policy: DialPolicy = {}) {
    this.#policy = policy;
  }

  /** @throws SshError if the server is unreachable or its host key does not match. */
  to(server: Host): Promise<Connection> {
    const key = JSON.stringify(server.ssh);
    const known = this.#connections.get(key);
    if (known) return known;
    const policy = this.#failed.has(key) ? { ...this.#policy, attempts: 1 } : this.#policy;
    const connection = dial(server.ssh, policy, this.#end.signal);
    this.#connections.set(key, connection);
    connection.catch(() => {
      this.#connections.delete(key);
      this.#failed.add(key);
    });
    return connection;
  }

  /** Closes all connections, without waiting for pending connection attempts. */
  async close(): Promise<void> {
    const connections = [...this.#connections.values()];
    this.#end.abort();
    await Promise.all(
      connections.map((dialled) => dialled.then((connection) => connection.close()).catch(() => {})),
    );
  }

  /** Runs `work` with connections that are closed afterwards. */
  static async during<T>(
    work: (connections: ConnectionPool) => Promise<T>,
    policy: DialPolicy = {},
  ): Promise<T> {
    const connections = new ConnectionPool(policy);
    try {
      return await work(connections);
    } finally {
      await connections.close();
    }
  }
}

/** Checks whether the error only means that the server is unreachable. Other errors need operator action. */
export function isUnreachable(error: unknown): error is SshError {
  return error instanceof SshError && ["unreachable", "handshake", "lost", "timeout"].includes(error.failure);
}

/** Returns the distinct servers of these members. @throws Error for members in pods */
export function distinctServers(members: readonly { readonly server: HostOrPod }[]): Host[] {
  return [...new Map(members.map(({ server }) => [server.name, asHost(server)])).values()];
}
