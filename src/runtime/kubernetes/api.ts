import type { IncomingMessage } from "node:http";
import { type Agent, type RequestOptions, request } from "node:https";
import { text } from "node:stream/consumers";
import type { KubeConfig } from "@kubernetes/client-node";
import { httpRequest } from "../exchange.js";
import { limits } from "../limits.js";
import type { ClusterTarget } from "../pod.js";
import { sleep } from "../poll.js";
import { currentScope } from "../scope.js";
import { messageOf } from "../ssh/errors.js";
import { ClusterError, ignoring } from "./errors.js";
import type { Connection } from "./kubeconfig.js";

const contentTypes = {
  POST: "application/json",
  PUT: "application/json",
  DELETE: "application/json",
  PATCH: "application/merge-patch+json",
  APPLY: "application/apply-patch+yaml",
} as const;

const connected = new Map<string, Promise<Api>>();

/** Returns the API client for a kubeconfig context. @throws ClusterError if the context does not exist */
export function connectApi({ context }: Pick<ClusterTarget, "context">): Promise<Api> {
  const api =
    connected.get(context) ?? import("./client.js").then((sdk) => new Api(sdk.loadContext(context)));
  connected.set(context, api);
  return api;
}

/** A failure that may not recur: throttling, a restarting API server or proxy, or an etcd election. */
class TransientError extends ClusterError {
  /** The server's `Retry-After`, or 0. */
  retrySeconds = 0;
}

/** Pauses before the retries of a failed request: 8 s in total. A server that sends `Retry-After` gets 10 retries. */
const retries = { pausesSeconds: [0.25, 0.75, 1, 2, 4], requested: 10, longestSeconds: 30 };
const transientCodes = ["ECONNRESET", "ECONNREFUSED", "EPIPE", "EAI_AGAIN"];

/**
 * A client for one API server that uses the SDK's credentials. The SDK's typed clients are not used, because they have
 * no timeout and open a connection for each request. All methods retry transient failures, and throw
 * ClusterError.
 */
export class Api {
  readonly config: KubeConfig;
  readonly #plugin: Connection["plugin"];
  #pool: { readonly agent: Agent; readonly certificate: string } | undefined;

  constructor({ config, plugin }: Connection) {
    this.config = config;
    this.#plugin = plugin;
  }

  /** Returns an object, or undefined if it does not exist. */
  get<T>(path: string): Promise<T | undefined> {
    return this.#json<T>(path, {}).catch(ignoring(404));
  }

  /** Lists the objects under a path that have all these labels. */
  async list<T>(path: string, labels: Readonly<Record<string, string>> = {}): Promise<T[]> {
    const labelSelector = Object.entries(labels)
      .map((pair) => pair.join("="))
      .join();
    return (await this.get<{ items: T[] }>(`${path}?${new URLSearchParams({ labelSelector })}`))?.items ?? [];
  }

  /**
   * Sends a write request. `PATCH` is a merge patch; `APPLY` is server-side apply. If a response is lost, the request
   * is sent again, so the status 409 of a `POST` or `PUT` may be caused by its own first attempt.
   */
  send<T>(operation: keyof typeof contentTypes, path: string, body: object): Promise<T> {
    const sent = JSON.stringify(body);
    const headers = { "content-type": contentTypes[operation], "content-length": Buffer.byteLength(sent) };
    return this.#json(path, { method: operation === "APPLY" ? "PATCH" : operation, headers }, sent);
  }

  /** Requests foreground deletion of an object. A missing object is not an error. */
  async remove(path: string): Promise<void> {
    await this.send("DELETE", path, { propagationPolicy: "Foreground" }).catch(ignoring(404));
  }

  /** Returns a response as a stream. The signal in the options aborts it. */
  open(path: string, options: RequestOptions): Promise<IncomingMessage> {
    return this.#retrying(() => this.#request(path, options));
  }

  /** Opens a WebSocket with the SDK. A handshake that failed has started nothing, so it can be repeated. */
  upgrade<Socket>(connect: () => Promise<Socket>): Promise<Socket> {
    return this.#retrying(() =>
      // Keep only the message. The SDK rejects with an event that also holds the request and its credentials.
      connect().catch(({ message }: Error) => {
        const status = Number(/^Unexpected server response: (\d+)/.exec(message)?.[1]) || undefined;
        const isTransient =
          isTransientStatus(status) || transientCodes.some((code) => message.includes(code));
        throw new (isTransient ? TransientError : ClusterError)(message, status);
      }),
    );
  }

  #json<T>(path: string, options: RequestOptions, body?: string): Promise<T> {
    return this.#retrying(async () => {
      const signal = AbortSignal.timeout(limits.apiSeconds * 1000);
      const response = await this.#request(path, { ...options, signal }, body).catch((error: unknown) => {
        // etcd and webhook failures have the status 500. For logs and WebSockets, it means that a node is down.
        throw error instanceof ClusterError && error.status === 500
          ? new TransientError(error.message, 500)
          : error;
      });
      try {
        return JSON.parse(await text(response)) as T;
      } catch (error) {
        throw this.#unreachable(error, signal);
      }
    });
  }

  async #retrying<T>(attempt: () => Promise<T>): Promise<T> {
    let renewed = false;
    for (let failures = 0; ; failures++) {
      // A login may wait for the user, so it comes before the attempt and its timeout.
      const credential = this.#plugin?.credential();
      await credential;
      currentScope()?.signal.throwIfAborted();
      try {
        return await attempt();
      } catch (error) {
        if (this.#plugin && !renewed && error instanceof ClusterError && error.status === 401) {
          renewed = true;
          this.#plugin.discard(credential);
          continue;
        }
        if (!(error instanceof TransientError)) throw error;
        const requested =
          failures < retries.requested && Math.min(error.retrySeconds, retries.longestSeconds);
        const seconds = requested || retries.pausesSeconds[failures];
        if (seconds === undefined) throw error;
        await sleep(seconds * 1000);
      }
    }
  }

  async #request(path: string, given: RequestOptions, body?: string): Promise<IncomingMessage> {
    const url = `${this.config.getCurrentCluster()?.server}${path}`;
    const options = { ...given, headers: { ...given.headers } };
    try {
      await this.config.applyToHTTPSOptions(options);
      // An agent keeps the client certificate that it was created with.
      const certificate = String(options.cert);
      if (this.#pool?.certificate !== certificate)
        this.#pool = { agent: Object.assign(options.agent as Agent, { keepAlive: true }), certificate };
      const { agent } = this.#pool;
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        (url.startsWith("http:") ? httpRequest : request)(url, { ...options, agent }, resolve)
          .on("error", reject)
          .end(body);
      });
      const { statusCode = 0, headers } = response;
      if (statusCode < 300) return response;
      const reason = errorMessageOf(await text(response)) || String(statusCode);
      const context = this.config.currentContext;
      const retrySeconds = Math.max(0, Number(headers["retry-after"]) || 0);
      if (!isTransientStatus(statusCode)) throw new ClusterError(reason, statusCode, context);
      throw Object.assign(new TransientError(reason, statusCode, context), { retrySeconds });
    } catch (error) {
      throw error instanceof ClusterError ? error : this.#unreachable(error, given.signal);
    }
  }

  #unreachable(error: unknown, signal: AbortSignal | undefined): ClusterError {
    const { code = "", syscall } = error as NodeJS.ErrnoException;
    const context = this.config.currentContext;
    if (syscall === "open")
      return new ClusterError(`${context}: a file in the kubeconfig cannot be read (${messageOf(error)})`);
    const reason = signal?.aborted ? "timed out" : messageOf(error) || code;
    return new (!signal?.aborted && transientCodes.includes(code) ? TransientError : ClusterError)(
      `${context}: ${this.config.getCurrentCluster()?.server} is unreachable (${reason})`,
    );
  }
}

const isTransientStatus = (status = 0) => [429, 502, 503, 504].includes(status);

function errorMessageOf(body: string): string {
  try {
    return (JSON.parse(body) as { readonly message: string }).message;
  } catch {
    return body.trim().slice(0, 200);
  }
}
