import type { SshConnection } from "./connection.js";
import { isRetryable, type SshError } from "./errors.js";
import { type ConnectionOptions, interactiveDialPolicy, SshPool } from "./pool.js";
import { describeTarget, type SshTarget } from "./target.js";

/** How long a failure answers for a server. Each use meanwhile tries it again in the background. */
const failureValidMs = 30_000;

/**
 * The logins of a CLI command. A server that has not answered since the command began costs one short timeout, however
 * often it is needed. One that has answered gets the caller's own retries, because it may be in the middle of a change.
 */
export class CommandPool extends SshPool {
  readonly #reached = new Set<string>();
  readonly #failures = new Map<string, { readonly error: SshError; readonly atMs: number }>();

  override async connection(target: SshTarget, options: ConnectionOptions = {}): Promise<SshConnection> {
    const key = `${describeTarget(target)} ${target.hostKey}`;
    if (this.#reached.has(key) || options.isDecisive) return super.connection(target, options);
    const failure = this.#failures.get(key);
    const isKnown = failure !== undefined && Date.now() - failure.atMs < failureValidMs;
    const { signal: _, ...detached } = options;
    const attempt = super.connection(target, { ...(isKnown ? detached : options), ...interactiveDialPolicy });
    attempt.then(
      () => this.#reached.add(key),
      (error: SshError) => {
        // A server that rejects concurrent logins is running.
        if (isRetryable(error) && error.failure !== "handshake")
          this.#failures.set(key, { error, atMs: Date.now() });
      },
    );
    if (isKnown) throw failure.error;
    return attempt;
  }
}
