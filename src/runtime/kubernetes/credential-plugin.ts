import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { limits } from "../limits.js";
import { ClusterError } from "./errors.js";

/** The `exec` section of a kubeconfig user. */
export interface ExecConfig {
  readonly apiVersion?: string;
  readonly command: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null;
  readonly installHint?: string;
  readonly interactiveMode?: "Never" | "IfAvailable" | "Always";
  readonly provideClusterInfo?: boolean;
}

/** The status of an ExecCredential. */
interface Credential {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string;
}

/**
 * A client-go credential plugin. Unlike the SDK's implementation, it passes `KUBERNETES_EXEC_INFO`, shows the plugin's
 * prompts, and keeps a credential without an expiry.
 */
export class CredentialPlugin {
  readonly #exec: ExecConfig;
  readonly #cluster: () => object;
  #current: Promise<Credential> | undefined;
  #expires = Number.POSITIVE_INFINITY;

  /** @param cluster returns the cluster for a plugin with `provideClusterInfo` */
  constructor(exec: ExecConfig, cluster: () => object) {
    this.#exec = exec;
    this.#cluster = cluster;
  }

  /** Returns a credential that has not expired. Concurrent callers share one run of the plugin. @throws ClusterError */
  credential(): Promise<Credential> {
    if (this.#current && Date.now() < this.#expires) return this.#current;
    this.#expires = Number.POSITIVE_INFINITY;
    this.#current = this.#run().then(
      (issued) => {
        this.#expires = Date.parse(issued.expirationTimestamp ?? "") || Number.POSITIVE_INFINITY;
        return issued;
      },
      (error: unknown) => {
        this.#current = undefined;
        throw error;
      },
    );
    return this.#current;
  }

  /** Discards a result of {@link credential} that the server rejected, unless it has already been replaced. */
  discard(rejected: Promise<Credential> | undefined): void {
    if (this.#current === rejected) this.#current = undefined;
  }

  async #run(): Promise<Credential> {
    const { apiVersion, command, args, env, installHint, interactiveMode, provideClusterInfo } = this.#exec;
    const failure = (reason: string) => new ClusterError(`the credential plugin ${command} ${reason}`);
    const interactive = interactiveMode !== "Never" && process.stdin.isTTY === true;
    if (interactiveMode === "Always" && !interactive)
      throw failure(
        "needs a terminal. Log in with kubectl first, and set its interactiveMode to IfAvailable",
      );
    const spec = { interactive, ...(provideClusterInfo ? { cluster: this.#cluster() } : {}) };
    const child = spawn(command, args ?? [], {
      env: {
        ...process.env,
        ...Object.fromEntries((env ?? []).map(({ name, value }) => [name, value])),
        KUBERNETES_EXEC_INFO: JSON.stringify({ kind: "ExecCredential", apiVersion, spec }),
      },
      stdio: [interactive ? "inherit" : "ignore", "pipe", "inherit"],
      signal: AbortSignal.timeout(limits.loginSeconds * 1000),
    });
    const [printed, [status]] = await Promise.all([text(child.stdout), once(child, "exit")]).catch(
      ({ code }: NodeJS.ErrnoException) => {
        throw code === "ABORT_ERR"
          ? failure(`did not finish within ${limits.loginSeconds} s`)
          : failure(`cannot be started (${code})${installHint ? `. ${installHint.trim()}` : ""}`);
      },
    );
    if (status !== 0) throw failure(`exited with status ${status}`);
    try {
      const issued: Credential = JSON.parse(printed).status;
      if (issued.token || issued.clientCertificateData) return issued;
    } catch {
      // The output is not shown, because it may hold a token.
    }
    throw failure("printed no ExecCredential with a token or certificate");
  }
}
