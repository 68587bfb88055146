import type { Host } from "./host.js";
import { asHost, type HostOrPod } from "./pod.js";
import { type DialPolicy, dial, type Link, SshError } from "./ssh/index.js";

/** The connections of one step. Each is opened on first use. After a failure, each use makes one new attempt. */
export class Links {
  readonly #links = new Map<string, Promise<Link>>();
  readonly #policy: DialPolicy;
  readonly #end = new AbortController();
  /** Servers whose connection failed. Quorum polling retries them repeatedly. */
  readonly #failed = new Set<string>();

  /** @param policy the retry policy. The default allows a server time to come back up. */
  constructor(policy: DialPolicy = {}) {
    this.#policy = policy;
  }

  /** @throws SshError if the server is unreachable or its host key does not match. */
  to(server: Host): Promise<Link> {
    const key = JSON.stringify(server.ssh);
    const known = this.#links.get(key);
    if (known) return known;
    const policy = this.#failed.has(key) ? { ...this.#policy, attempts: 1 } : this.#policy;
    const link = dial(server.ssh, policy, this.#end.signal);
    this.#links.set(key, link);
    link.catch(() => {
      this.#links.delete(key);
      this.#failed.add(key);
    });
    return link;
  }

  /** Closes all connections, without waiting for pending connection attempts. */
  async close(): Promise<void> {
    const links = [...this.#links.values()];
    this.#end.abort();
    await Promise.all(links.map((dialled) => dialled.then((link) => link.close()).catch(() => {})));
  }

  /** Runs `work` with connections that are closed afterwards. */
  static async during<T>(work: (links: Links) => Promise<T>, policy: DialPolicy = {}): Promise<T> {
    const links = new Links(policy);
    try {
      return await work(links);
    } finally {
      await links.close();
    }
  }
}

/** Checks whether the error only means that the server is unreachable. Other errors need operator action. */
export function isAway(error: unknown): error is SshError {
  return error instanceof SshError && ["unreachable", "handshake", "lost", "timeout"].includes(error.failure);
}

/** Returns the distinct servers of these members. @throws Error for members in pods */
export function distinctServers(members: readonly { readonly server: HostOrPod }[]): Host[] {
  return [...new Map(members.map(({ server }) => [server.name, asHost(server)])).values()];
}
