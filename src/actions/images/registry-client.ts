import { createHash } from "node:crypto";
import { type Agent, type ClientRequest, type IncomingHttpHeaders, request } from "node:http";
import { Readable, Transform } from "node:stream";
import { readBody, responseTo } from "../../runtime/exchange.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { mediaTypes } from "../../topology/plan/images/manifest.js";

/** A failed request to a registry. */
export class RegistryError extends Error {
  /** Whether the failure is transient. */
  readonly passing: boolean;
  constructor(message: string, passing: boolean, options?: ErrorOptions) {
    super(message, options);
    this.name = "RegistryError";
    this.passing = passing;
  }
}

export interface RegistryClientOptions {
  /** `address:port`, for messages and the Host header. The agent opens the connections. */
  readonly host: string;
  readonly username: string;
  readonly password: string;
  readonly agent: Agent;
}

interface RegistryResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

interface Body {
  readonly size: number;
  readonly type: string;
  readonly content: Readable;
}

/**
 * Streams a request body. `pipeline` is avoided, because it destroys the request while Node is still closing the
 * connection. If that is not a socket, Node then frees its HTTP parser twice, and two later requests share it.
 */
function send(content: Readable, outgoing: ClientRequest): void {
  content.once("error", (error) => outgoing.destroy(error));
  outgoing.once("close", () => content.destroy());
  content.pipe(outgoing);
}

/** A request fails after this time without any byte sent or received. */
const idleTimeoutMs = 60_000;

/** A client for the subset of the Docker Registry HTTP API v2 (distribution spec) needed to push images. */
export class RegistryClient {
  readonly #options: RegistryClientOptions;

  constructor(options: RegistryClientOptions) {
    this.#options = options;
  }

  /** Checks that the registry responds and accepts the login. @throws RegistryError */
  async check(): Promise<void> {
    await this.#send("GET", "/v2/", [200]);
  }

  async hasManifest(repository: string, digest: string): Promise<boolean> {
    const response = await this.#send("HEAD", `/v2/${repository}/manifests/${digest}`, [200, 404], {
      headers: { accept: mediaTypes.manifest },
    });
    return response.status === 200;
  }

  async hasBlob(repository: string, digest: string): Promise<boolean> {
    return (await this.#send("HEAD", `/v2/${repository}/blobs/${digest}`, [200, 404])).status === 200;
  }

  /** Mounts a blob from another repository. Returns false when the registry requires an upload instead. */
  async mountBlob(repository: string, digest: string, from: string): Promise<boolean> {
    const path = `/v2/${repository}/blobs/uploads/?mount=${digest}&from=${encodeURIComponent(from)}`;
    return (await this.#send("POST", path, [201, 202])).status === 201;
  }

  /**
   * Uploads a blob in a single request and verifies its digest.
   * @throws RegistryError when the content does not match the digest; the registry then stores nothing.
   */
  async putBlob(repository: string, digest: string, size: number, content: () => Readable): Promise<void> {
    const { headers } = await this.#send("POST", `/v2/${repository}/blobs/uploads/`, [202]);
    const upload = new URL(headers.location ?? "", `https://${this.#options.host}`);
    upload.searchParams.set("digest", digest);
    const hash = createHash("sha256");
    const hashing = new Transform({
      transform(piece: Buffer, _, done) {
        hash.update(piece);
        done(null, piece);
      },
    });
    const source = content();
    source.once("error", (error) => hashing.destroy(error));
    const response = await this.#send("PUT", upload.pathname + upload.search, [201, 400], {
      body: { size, type: "application/octet-stream", content: source.pipe(hashing) },
    });
    if (response.status === 201) return;
    const observed = `sha256:${hash.digest("hex")}`;
    if (observed !== digest)
      throw new RegistryError(`the content has digest ${observed} instead of ${digest}`, false);
    throw this.#refused("PUT", upload.pathname, response);
  }

  /** Stores a manifest under a tag. @throws RegistryError when the registry computes another digest. */
  async putManifest(
    repository: string,
    tag: string,
    manifest: string,
    digest: string,
    type: string = mediaTypes.manifest,
  ): Promise<void> {
    const bytes = Buffer.from(manifest);
    const body = { size: bytes.length, type, content: Readable.from([bytes]) };
    const { headers } = await this.#send("PUT", `/v2/${repository}/manifests/${tag}`, [201], { body });
    const stored = headers["docker-content-digest"];
    if (stored !== digest)
      throw new RegistryError(`the registry stored ${repository} as ${stored}, not as ${digest}`, false);
  }

  async #send(
    method: string,
    path: string,
    allowed: readonly number[],
    { headers = {}, body }: { headers?: Record<string, string>; body?: Body } = {},
  ): Promise<RegistryResponse> {
    const { host, username, password, agent } = this.#options;
    const outgoing = request({
      agent,
      method,
      path,
      headers: {
        host,
        authorization: `Basic ${Buffer.from(`${username}:${password}`).toString("base64")}`,
        ...headers,
        "content-length": body?.size ?? 0,
        // If the response arrives before the last write has completed, Node releases the connection twice. The next
        // request on it then gets neither a response nor a timeout.
        ...(body === undefined ? {} : { "content-type": body.type, connection: "close" }),
      },
      timeout: idleTimeoutMs,
    });
    outgoing.once("timeout", () => outgoing.destroy(new Error(`no traffic for ${idleTimeoutMs / 1000} s`)));
    const incoming = responseTo(outgoing);
    if (body) send(body.content, outgoing);
    else outgoing.end();
    try {
      const response = await incoming;
      const reply = {
        status: response.statusCode ?? 0,
        headers: response.headers,
        body: await readBody(response),
      };
      if (allowed.includes(reply.status)) return reply;
      throw this.#refused(method, path, reply);
    } catch (error) {
      outgoing.destroy();
      if (error instanceof RegistryError) throw error;
      throw this.#broken(error);
    }
  }

  #refused(method: string, path: string, { status, body }: RegistryResponse): RegistryError {
    const { host, username } = this.#options;
    if (status === 401)
      return new RegistryError(
        `registry ${host}: rejects the login of ${username}, because the registry's password file is outdated. Run pulumi up to replace it`,
        false,
      );
    const output = body.trim().slice(0, 300);
    const [bare] = path.split("?");
    return new RegistryError(
      `registry ${host}: ${method} ${bare} returned status ${status} ${output}`.trim(),
      status >= 500,
    );
  }

  #broken(error: unknown): RegistryError {
    const { host } = this.#options;
    const message = messageOf(error);
    const code = (error as { code?: string }).code ?? "";
    const certificate = /^(UNABLE_TO|CERT_|SELF_SIGNED|DEPTH_ZERO|ERR_TLS_CERT)/.test(code);
    if (certificate)
      return new RegistryError(
        `registry ${host}: its certificate is not valid for this stack (${message}). Another service uses this port, or the registry still runs with an old certificate`,
        false,
        { cause: error },
      );
    return new RegistryError(`registry ${host}: ${message}`, true, { cause: error });
  }
}
