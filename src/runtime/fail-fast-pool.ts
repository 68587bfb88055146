import { ConnectionPool } from "./connection-pool.js";
import type { Host } from "./host.js";
import { messageOf } from "./ssh/errors.js";
import { type Connection, type DialPolicy, SshError } from "./ssh/index.js";

/**
 * The retry policy for interactive commands: a server that is down costs 10 s. A server that rejects concurrent logins
 * gets three attempts.
 */
export const interactiveDialPolicy: DialPolicy = { attempts: 3, perDialSeconds: 10, deadlineSeconds: 15 };

/**
 * The connections of one CLI command. A server whose connection fails for any reason is reported as unreachable, is not
 * retried, and does not block the other servers.
 */
export class FailFastPool {
  readonly #connections = new ConnectionPool(interactiveDialPolicy);
  readonly #away = new Map<string, SshError>();

  /** @throws SshError with failure `unreachable` if the connection fails. */
  async to(server: Host): Promise<Connection> {
    const known = this.#away.get(server.name);
    if (known) throw known;
    try {
      return await this.#connections.to(server);
    } catch (cause) {
      const unreachable = new SshError("unreachable", messageOf(cause), { cause });
      this.#away.set(server.name, unreachable);
      throw unreachable;
    }
  }

  /** The servers found unreachable so far, each with the reason. */
  get away(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#away].map(([server, { message }]) => [server, message]));
  }

  /** Runs `work` with connections that are closed afterwards. */
  static async during<T>(work: (round: FailFastPool) => Promise<T>): Promise<T> {
    const round = new FailFastPool();
    try {
      return await work(round);
    } finally {
      await round.#connections.close();
    }
  }
}
