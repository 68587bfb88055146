import type { Host, SshHost } from "./host.js";
import { asHost, type HostOrPod } from "./pod.js";
import { outputOf, rootShell } from "./shell.js";
import { isSlow, messageOf } from "./ssh/errors.js";
import { type Connection, type DialPolicy, dial, SshError } from "./ssh/index.js";
import { interactiveDialPolicy } from "./ssh/pool.js";
import type { ExecOptions } from "./ssh/types.js";
import { waitingFor } from "./waiting.js";

export { interactiveDialPolicy };

/** A dial policy, and what happens after a server's connection has failed. */
export interface PoolPolicy extends DialPolicy {
  /** Reports any failure as `unreachable` or `slow`, and never retries that server. By default, each later use retries once. */
  readonly failFast?: true;
}

/** The policy of read-only commands, in which a failed server must not delay the others. */
export const failFast: PoolPolicy = { ...interactiveDialPolicy, failFast: true };

/** The connections of one action or command. Each is opened on first use. */
export class ConnectionPool {
  readonly #connections = new Map<string, Promise<Connection>>();
  readonly #policy: PoolPolicy;
  readonly #end = new AbortController();
  /** Servers whose connection has failed. Each later use makes only one attempt, because gates poll repeatedly. */
  readonly #failed = new Set<string>();
  /** The errors of a fail-fast pool, by server name. */
  readonly #unreachable = new Map<string, SshError>();

  /** @param policy the retry policy. The default waits long enough for a server to recover. */
  constructor(policy: PoolPolicy = {}) {
    this.#policy = policy;
  }

  /** @throws SshError if the server is unreachable or its host key does not match. */
  to(server: SshHost): Promise<Connection> {
    const known = this.#unreachable.get(server.name);
    if (known) return Promise.reject(known);
    if (!this.#policy.failFast) return this.#connect(server);
    return this.#connect(server).catch((cause: unknown) => {
      const error = new SshError(isSlow(cause) ? "slow" : "unreachable", messageOf(cause), { cause });
      this.#unreachable.set(server.name, error);
      throw error;
    });
  }

  /**
   * Runs a script as root and returns its output.
   * @param what the operation, for the error message
   * @throws SshError if {@link to} fails, or Error with the last output lines if the script fails
   */
  async runAsRoot(server: SshHost, what: string, script: string, timeoutSeconds?: number): Promise<string> {
    const connection = await this.to(server);
    const options = { stdin: script, ...(timeoutSeconds === undefined ? {} : { timeoutSeconds }) };
    const result = await waitingFor(server.name, connection.exec(rootShell(server.ssh.user), options));
    return outputOf(server.name, what, result);
  }

  /** Runs a command on all servers in parallel. A server that fails does not stop the others. */
  async runOnEach(
    servers: readonly SshHost[],
    commandFor: (server: SshHost) => string,
    options?: Pick<ExecOptions, "timeoutSeconds">,
  ): Promise<ServerOutput> {
    const all = await Promise.all(
      servers.map(async (server): Promise<ServerOutput> => {
        try {
          const { code, stdout, stderr } = await (await this.to(server)).exec(commandFor(server), options);
          if (code !== 0) throw new Error(`exit status ${code}: ${stderr.trim() || stdout.trim()}`);
          const lines = stdout.split("\n").filter((line) => line !== "");
          return { lines: lines.map((line) => ({ server: server.name, line })), errors: [] };
        } catch (error) {
          return { lines: [], errors: [`${server.name}: ${messageOf(error)}`] };
        }
      }),
    );
    return { lines: all.flatMap(({ lines }) => lines), errors: all.flatMap(({ errors }) => errors) };
  }

  /** The servers that a fail-fast pool has found unreachable, each with the reason. */
  get unreachable(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#unreachable].map(([server, { message }]) => [server, message]));
  }

  #connect(server: SshHost): Promise<Connection> {
    const key = JSON.stringify(server.ssh);
    const known = this.#connections.get(key);
    if (known) return known;
    const { failFast: _, ...usual } = this.#policy;
    const policy = this.#failed.has(key) && !this.#policy.failFast ? { ...usual, attempts: 1 } : usual;
    const connection = waitingFor(server.name, dial(server.ssh, policy, this.#end.signal));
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
    policy: PoolPolicy = {},
  ): Promise<T> {
    const connections = new ConnectionPool(policy);
    try {
      return await work(connections);
    } finally {
      await connections.close();
    }
  }
}

/** The non-empty output lines of all servers, and one error for each server on which the command did not succeed. */
export interface ServerOutput {
  readonly lines: readonly { readonly server: string; readonly line: string }[];
  readonly errors: readonly string[];
}

/** Checks whether the error only means that the server is unreachable. Other errors need operator action. */
export function isUnreachable(error: unknown): error is SshError {
  return (
    error instanceof SshError &&
    ["unreachable", "slow", "handshake", "lost", "timeout"].includes(error.failure)
  );
}

/** Returns the distinct servers of these members. @throws Error for members in pods */
export function distinctServers(members: readonly { readonly server: HostOrPod }[]): Host[] {
  return [...new Map(members.map(({ server }) => [server.name, asHost(server)])).values()];
}
