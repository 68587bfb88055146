import type { IncomingMessage } from "node:http";
import { type Agent, type RequestOptions, request } from "node:https";
import { text } from "node:stream/consumers";
import type { KubeConfig } from "@kubernetes/client-node";
import { limits } from "../limits.js";
import type { ClusterTarget } from "../pod.js";
import { messageOf } from "../ssh/errors.js";
import { ClusterError, ignoring } from "./errors.js";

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
  const api = connected.get(context) ?? loadConfig(context).then((config) => new Api(config));
  connected.set(context, api);
  return api;
}

async function loadConfig(context: string): Promise<KubeConfig> {
  const config = new (await import("./client.js")).KubeConfig();
  const file = process.env.KUBECONFIG || "~/.kube/config";
  try {
    config.loadFromDefault();
  } catch (error) {
    // Show only the first line. The rest of a YAML error quotes the file, which contains credentials.
    throw new ClusterError(`${file} cannot be read: ${messageOf(error).split("\n")[0]}`);
  }
  // The SDK generates a "loaded-context" when it finds no file.
  const known = config.contexts.map(({ name }) => name).filter((name) => name !== "loaded-context");
  if (!known.includes(context))
    throw new ClusterError(
      `no context ${context} in ${file} (available contexts: ${known.join(", ") || "none"}). Set KUBECONFIG, or correct cluster.context`,
    );
  config.setCurrentContext(context);
  return config;
}

/**
 * A client for one API server that uses the SDK's credentials. The SDK's typed clients are not used, because they have
 * no timeout and open a connection for each request. All methods throw ClusterError.
 */
export class Api {
  readonly config: KubeConfig;
  #login: Promise<void> = Promise.resolve();
  #agent: Agent | undefined;

  constructor(config: KubeConfig) {
    this.config = config;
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

  /** Sends a write request. `PATCH` is a merge patch; `APPLY` is server-side apply. */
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
  async open(path: string, given: RequestOptions, body?: string): Promise<IncomingMessage> {
    const server = this.config.getCurrentCluster()?.server.replace(/\/$/, "");
    const options = { ...given };
    try {
      // Authenticate one request at a time. Otherwise each request without a token would start the credential plugin.
      this.#login = this.#login.catch(() => {}).then(() => this.config.applyToHTTPSOptions(options));
      await this.#login;
      this.#agent ??= Object.assign(options.agent as Agent, { keepAlive: true });
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        request(`${server}${path}`, { ...options, agent: this.#agent }, resolve)
          .on("error", reject)
          .end(body);
      });
      const { statusCode = 0 } = response;
      if (statusCode < 300) return response;
      throw new ClusterError(
        `${this.config.currentContext}: ${errorMessageOf(await text(response))}`,
        statusCode,
      );
    } catch (error) {
      if (error instanceof ClusterError) throw error;
      const reason = given.signal?.aborted ? "timed out" : messageOf(error);
      throw new ClusterError(`${this.config.currentContext}: ${server} is unreachable (${reason})`);
    }
  }

  async #json<T>(path: string, options: RequestOptions, body?: string): Promise<T> {
    const signal = AbortSignal.timeout(limits.apiSeconds * 1000);
    return JSON.parse(await text(await this.open(path, { ...options, signal }, body))) as T;
  }
}

function errorMessageOf(body: string): string {
  try {
    return (JSON.parse(body) as { readonly message: string }).message;
  } catch {
    return body.trim().slice(0, 200);
  }
}
