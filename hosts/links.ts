import type { Host } from "./host.js";
import { asHost, type HostOrPod } from "./pod.js";
import { type DialPolicy, dial, type Link, SshError } from "./ssh/index.js";

/** The links of one step. Each server is dialled at its first use. After a failure it is dialled again, once a use. */
export class Links {
  readonly #links = new Map<string, Promise<Link>>();
  readonly #policy: DialPolicy;
  readonly #end = new AbortController();
  /** Servers that could not be dialled. Whoever watches a quorum dials them again and again. */
  readonly #failed = new Set<string>();

  /** @param policy how often and how long a server is dialled. Default: long enough for a server to come back. */
  constructor(policy: DialPolicy = {}) {
    this.#policy = policy;
  }

  /** @throws SshError when the server cannot be reached or is not the pinned one. */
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

  /** Closes every link. A server that does not answer yet is not waited for. */
  async close(): Promise<void> {
    const links = [...this.#links.values()];
    this.#end.abort();
    await Promise.all(links.map((dialled) => dialled.then((link) => link.close()).catch(() => {})));
  }

  /** Runs `work` with links that are closed afterwards. */
  static async during<T>(work: (links: Links) => Promise<T>, policy: DialPolicy = {}): Promise<T> {
    const links = new Links(policy);
    try {
      return await work(links);
    } finally {
      await links.close();
    }
  }
}

/** Whether the error only means that the server does not answer now. Every other error needs the operator. */
export function isAway(error: unknown): error is SshError {
  return error instanceof SshError && ["unreachable", "handshake", "lost", "timeout"].includes(error.failure);
}

/** The distinct servers of these members. @throws Error for members in pods */
export function distinctServers(members: readonly { readonly server: HostOrPod }[]): Host[] {
  return [...new Map(members.map(({ server }) => [server.name, asHost(server)])).values()];
}
