import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { checkServerIdentity, type PeerCertificate, rootCertificates } from "node:tls";
import { Agent } from "@npmcli/agent";
import { downloadLayer, registryCall } from "@snyk/docker-registry-v2-client";
import { z } from "zod";
import { UsageError } from "../../operations/errors.js";
import { sanitize } from "../../runtime/sanitize.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { MirrorCa } from "../../topology/plan/context.js";
import { type Descriptor, digestOf, mediaTypes } from "../../topology/plan/images/manifest.js";
import { imageName, registryHost } from "../../topology/plan/images/reference.js";
import type { Login, UnusableLogin } from "./logins.js";

/** How the operator's machine accesses registries. */
export interface RegistryAccess {
  /** Returns the login for a registry's `host[:port]`, if there is one. */
  login(host: string): Promise<Login | UnusableLogin | undefined>;
  readonly mirrorCa?: MirrorCa | undefined;
}

const digest = z.string().regex(/^sha256:[0-9a-f]{64}$/);
const blob = z.object({ digest, size: z.int().min(0) });
const platform = z.object({ os: z.string(), architecture: z.string().regex(/^\w+$/) });
const indexSchema = z.object({ manifests: z.array(z.object({ digest, platform: platform.optional() })) });
const manifestSchema = z.object({ mediaType: z.string().optional(), config: blob, layers: z.array(blob) });

/** The manifest of an image for one architecture. */
export type Manifest = z.output<typeof manifestSchema> & { readonly bytes: Buffer };

/** Calls the registry library. */
type Send<T> = (
  host: string,
  username: string | undefined,
  password: string | undefined,
  options: Record<string, unknown>,
) => Promise<T>;

/** An error of the registry library, or of the connection. */
type RequestFailure = Partial<{
  statusCode: number;
  code: string;
  name: string;
  headers: Record<string, unknown>;
}>;

const loopback = /^(localhost|127(\.\d+){3})(:|$)/;

const accepted = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.oci.image.manifest.v1+json",
  mediaTypes.manifest,
].join(", ");

/** An image in a registry. Every response is verified against the digest by which it was requested. */
export class RemoteImage {
  readonly #reference: string;
  readonly #host: string;
  readonly #repository: string;
  readonly #version: string;
  readonly #access: RegistryAccess;
  readonly #proxy: string | undefined;
  #protocol: "https:" | "http:" = "https:";

  constructor(reference: string, access: RegistryAccess) {
    const name = imageName(reference);
    if (!name) throw new UsageError(`${reference}: not an image reference`);
    this.#reference = reference;
    this.#host = registryHost(name.registry ?? "docker.io");
    // `imageName` drops the namespace `library`, which is implicit only on Docker Hub.
    const path = reference.slice(name.registry ? name.registry.length + 1 : 0).replace(/[:@].*/, "");
    this.#repository = this.#host === "docker.io" && !path.includes("/") ? `library/${path}` : path;
    this.#version = name.digest ?? name.tag;
    this.#access = access;
    this.#proxy = loopback.test(this.#host) ? undefined : process.env.HTTPS_PROXY || process.env.https_proxy;
  }

  /**
   * Returns the digest of the image's index, or of its only manifest, and its manifests' digests by Linux architecture.
   * @throws UsageError with a remedy
   */
  async resolve(): Promise<{ readonly digest: string; readonly manifests: ReadonlyMap<string, string> }> {
    const bytes = await this.#read("manifests", this.#version);
    const { manifests } = this.#parse(indexSchema.partial(), bytes);
    const all = manifests ?? [{ digest: digestOf(bytes), platform: await this.#platformOf(bytes) }];
    const linux = all.flatMap((one) =>
      one.platform?.os === "linux" ? [[one.platform.architecture, one.digest] as const] : [],
    );
    // The first entry of an architecture wins, as in the OCI image specification.
    return { digest: digestOf(bytes), manifests: new Map(linux.reverse()) };
  }

  /** Reads a manifest by its digest. @throws UsageError */
  async manifest(manifestDigest: string): Promise<Manifest> {
    const bytes = await this.#read("manifests", manifestDigest);
    return { ...this.#parse(manifestSchema, bytes), bytes };
  }

  /** Streams a blob to a file. @throws UsageError */
  async download(desired: Descriptor, file: string): Promise<void> {
    await this.#call((base, ...rest) => downloadLayer(file, base, this.#repository, desired.digest, ...rest));
    const hash = createHash("sha256");
    for await (const piece of createReadStream(file)) hash.update(piece as Buffer);
    this.#verify(desired.digest, `sha256:${hash.digest("hex")}`);
    if ((await stat(file)).size !== desired.size)
      throw this.#failure("the manifest states a wrong blob size");
  }

  async #platformOf(manifest: Buffer) {
    const config = await this.#read("blobs", this.#parse(manifestSchema, manifest).config.digest);
    return this.#parse(platform, config);
  }

  async #read(kind: "manifests" | "blobs", version: string): Promise<Buffer> {
    // The library's `getManifest` returns neither an index nor the bytes from which the digest is computed.
    const { body } = await this.#call((base, username, password, options) =>
      registryCall(`${base}/v2/${this.#repository}/${kind}/${version}`, username, password, {
        ...options,
        headers: { Accept: accepted },
      }),
    );
    const bytes = Buffer.from(body ?? "");
    if (version.startsWith("sha256:")) this.#verify(version, digestOf(bytes));
    return bytes;
  }

  #parse<T>(schema: z.ZodType<T>, bytes: Buffer): T {
    try {
      return schema.parse(JSON.parse(bytes.toString()));
    } catch {
      throw this.#failure("the response is not a container image. Check the registry's address and path");
    }
  }

  #verify(desired: string, observed: string): void {
    if (observed !== desired)
      throw this.#failure(`the registry sent ${observed} instead of ${desired}. Run the command again`);
  }

  async #call<T>(send: Send<T>): Promise<T> {
    const host = this.#host;
    const stored = await this.#access.login(host);
    const login = stored && "username" in stored ? stored : undefined;
    const { mirrorCa } = this.#access;
    const { env } = process;
    const options = {
      protocol: this.#protocol,
      parse_response: false,
      decode_response: false,
      // The library's own proxy support cannot tunnel TLS.
      use_proxy_from_env_var: false,
      agent: new Agent({
        proxy: this.#proxy,
        noProxy: env.NO_PROXY || env.no_proxy,
        ...(mirrorCa?.address === host ? { ca: [...rootCertificates, mirrorCa.pem] } : {}),
        // In a proxy's tunnel to an IP address, the agent omits the host, and Node would verify the name `localhost`.
        checkServerIdentity: (name: string, certificate: PeerCertificate) =>
          checkServerIdentity(name === "localhost" ? host.replace(/:.*/, "") : name, certificate),
        keepAlive: false,
        timeouts: { connection: 15_000, idle: 60_000 },
      }),
      // A token service in another domain is accepted only if no login would be sent to it.
      ssrfProtectionDryRun: login === undefined,
    };
    const base = host === "docker.io" ? "registry-1.docker.io" : host;
    try {
      return await send(base, login?.username, login?.password, options);
    } catch (error) {
      const plainHttp = /wrong version number|packet length too long/i.test(messageOf(error));
      // Like Docker, fall back to plain HTTP only on loopback.
      if (plainHttp && loopback.test(host) && this.#protocol === "https:") {
        this.#protocol = "http:";
        return this.#call(send);
      }
      throw this.#failure(
        plainHttp
          ? `${host} does not use TLS, which is required except on loopback`
          : this.#explain(error, stored),
      );
    }
  }

  /** Omits the body of an error response, in which a registry could repeat the login. */
  #explain(error: unknown, login: Login | UnusableLogin | undefined): string {
    const host = this.#host;
    const { statusCode, code = "", name, headers } = error as RequestFailure;
    // A mirror replaces only Docker Hub.
    const orMirror = host === "docker.io" ? ", or set images.mirror" : "";
    if (statusCode === 404)
      return this.#version.startsWith("sha256:")
        ? `${host} does not have this digest. Copy the image with all its architectures, or accept the registry's image with npx consortium images pin --update`
        : `${host} has no such image. Check the name and version, or copy the image to this registry (docs/guides/images.md)`;
    // A proxy's refusal of a tunnel arrives as if it were the registry's response.
    const refusal = statusCode === 403 || statusCode === 407;
    if (refusal && this.#proxy && headers?.["docker-distribution-api-version"] === undefined)
      return `${host} or the proxy returned status ${statusCode}. Check HTTPS_PROXY and NO_PROXY${orMirror}`;
    const isDenied = statusCode === 401 || statusCode === 403;
    if (login && "problem" in login && (isDenied || statusCode === 429))
      return `${host} requires a login, but ${login.problem}`;
    if (isDenied)
      return login && "source" in login
        ? `${host} denied access with the login from ${login.source}. Check the login and the image's name`
        : `${host} denied access. Check the image's name, or set images.credentials for ${host}`;
    if (statusCode === 429) return `${host} limits the request rate. Set images.credentials${orMirror}`;
    if (statusCode !== undefined) return `${host} returned status ${statusCode}. Run the command again later`;
    if (name === "AuthenticationError")
      return `${host} uses a token service in another domain, to which the login is not sent. Write the digest in images.references`;
    // Node.js appends advice about its own command line.
    const reason = sanitize(messageOf(error) || code).replace(/; if the root CA.*/, "");
    if (/^(UNABLE_TO|CERT_|SELF_SIGNED|DEPTH_ZERO|ERR_TLS_CERT)/.test(code))
      return `the certificate of ${host} is not trusted (${reason}). Set images.mirrorCaFile for a mirror, or NODE_EXTRA_CA_CERTS for another registry`;
    if (code === "ENOSPC") return "the disk is full. Free some space, and run the command again";
    return `cannot reach ${host} (${reason}). Set HTTPS_PROXY if this machine needs a proxy${orMirror}`;
  }

  #failure(problem: string): UsageError {
    return new UsageError(`${this.#reference}: ${problem}`);
  }
}
