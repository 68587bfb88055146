import { createHash } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { serverIdentity } from "./certificates.js";

/** A registry that a test started on loopback. */
export interface TestRegistry {
  readonly port: number;
  readonly caCertificate: string;
  readonly username: string;
  readonly password: string;
  close(): Promise<void>;
}

/** A registry double: a test can inspect it and make it fail. */
export interface RegistryDouble extends TestRegistry {
  /** `METHOD /path`, without queries, in the order of arrival. */
  readonly requests: string[];
  /** The number of requests on a connection that an upload had used. */
  afterUpload: number;
  /** `repository/digest` of every blob. */
  readonly blobs: Set<string>;
  /** Manifest bodies, keyed by `repository/digest`. */
  readonly manifests: Map<string, string>;
  /** Number of upcoming blob uploads that lose their connection midway. */
  breakUploads: number;
  /** Whether the registry supports cross-repository blob mounts. If not, it requires an upload, as the API allows. */
  mounts: boolean;
}

const username = "consortium";
const password = "canary-password";

/**
 * Starts an in-memory registry that implements the push endpoints of the Registry HTTP API v2, with TLS and basic
 * authentication.
 */
export async function registryDouble(): Promise<RegistryDouble> {
  const { caCertificate, certificate, key } = await serverIdentity("127.0.0.1");
  const double: Omit<RegistryDouble, "port" | "close"> = {
    caCertificate,
    username,
    password,
    requests: [],
    afterUpload: 0,
    blobs: new Set(),
    manifests: new Map(),
    breakUploads: 0,
    mounts: true,
  };
  const uploaded = new WeakSet<object>();
  const server = createServer({ cert: certificate, key }, (request, response) => {
    if (uploaded.has(request.socket)) double.afterUpload++;
    if (request.method === "PUT") uploaded.add(request.socket);
    handleRequest(double, request, response).catch(() => response.destroy());
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return Object.assign(double, {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  });
}

async function handleRequest(
  double: Omit<RegistryDouble, "port" | "close">,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = new URL(request.url ?? "", "https://double");
  const end = (status: number, headers: Record<string, string> = {}) => {
    response.writeHead(status, headers).end();
  };
  double.requests.push(`${request.method} ${url.pathname}`);
  const login = `Basic ${Buffer.from(`${username}:${password}`).toString("base64")}`;
  if (request.headers.authorization !== login) return end(401);
  if (url.pathname === "/v2/") return end(200);
  const [, repository = "", kind, reference = ""] =
    /^\/v2\/(.+)\/(blobs|manifests)\/(.+)$/.exec(url.pathname) ?? [];
  if (kind === "manifests") {
    if (request.method === "HEAD") return end(double.manifests.has(`${repository}/${reference}`) ? 200 : 404);
    const manifest = await buffer(request);
    const digest = digestOf(manifest);
    double.manifests.set(`${repository}/${digest}`, manifest.toString());
    return end(201, { "docker-content-digest": digest });
  }
  if (request.method === "HEAD") return end(double.blobs.has(`${repository}/${reference}`) ? 200 : 404);
  if (request.method === "POST") {
    const mount = url.searchParams.get("mount");
    const from = url.searchParams.get("from");
    if (double.mounts && mount && double.blobs.has(`${from}/${mount}`)) {
      double.blobs.add(`${repository}/${mount}`);
      return end(201);
    }
    return end(202, { location: `http://elsewhere/v2/${repository}/blobs/uploads/1?_state=s` });
  }
  if (double.breakUploads > 0) {
    double.breakUploads--;
    request.once("data", () => request.destroy());
    return;
  }
  const digest = digestOf(await buffer(request));
  if (url.searchParams.get("_state") !== "s" || digest !== url.searchParams.get("digest")) return end(400);
  double.blobs.add(`${repository}/${digest}`);
  end(201);
}

function digestOf(bytes: Buffer): string {
  return `sha256:${createHash("sha256").update(bytes).digest("hex")}`;
}
