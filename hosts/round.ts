import type { Host } from "./host.js";
import { Links } from "./links.js";
import { messageOf } from "./ssh/errors.js";
import { type DialPolicy, type Link, SshError } from "./ssh/index.js";

/**
 * The retry policy for interactive commands: a server that is down costs 10 s. A server that rejects concurrent logins
 * gets three attempts.
 */
export const impatient: DialPolicy = { attempts: 3, perDialSeconds: 10, deadlineSeconds: 15 };

/**
 * The connections of one CLI command. A server whose connection fails for any reason is reported as unreachable, is not
 * retried, and does not block the other servers.
 */
export class Round {
  readonly #links = new Links(impatient);
  readonly #away = new Map<string, SshError>();

  /** @throws SshError with failure `unreachable` if the connection fails. */
  async to(server: Host): Promise<Link> {
    const known = this.#away.get(server.name);
    if (known) throw known;
    try {
      return await this.#links.to(server);
    } catch (cause) {
      const away = new SshError("unreachable", messageOf(cause), { cause });
      this.#away.set(server.name, away);
      throw away;
    }
  }

  /** The servers found unreachable so far, each with the reason. */
  get away(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#away].map(([server, { message }]) => [server, message]));
  }

  /** Runs `work` with connections that are closed afterwards. */
  static async during<T>(work: (round: Round) => Promise<T>): Promise<T> {
    const round = new Round();
    try {
      return await work(round);
    } finally {
      await round.#links.close();
    }
  }
}
