import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { Agent } from "node:http";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { hash } from "bcryptjs";
import { RegistryClient } from "../../../../src/actions/images/registry-client.js";
import { readPart } from "../../../../src/actions/images/source.js";
import { TunnelAgent } from "../../../../src/actions/images/tunnel-agent.js";
import { readArchive } from "../../../../src/artifacts/images/archive.js";
import { digestOf, mediaTypes } from "../../../../src/topology/plan/images/manifest.js";
import { freePort } from "../../runtime/ports.js";
import { serverIdentity } from "./certificates.js";
import { registryBinary } from "./real-registry.js";

/** A running registry that tests use as `images.mirror`. */
export interface Mirror {
  /** `address:port`. */
  readonly address: string;
  /** World-readable PEM file, for `images.mirrorCaFile`. */
  readonly caFile: string;
  /**
   * Publishes archives, one for each architecture, under an index.
   * @param image repository and tag, e.g. `library/registry:3.0.0`
   * @returns the digest of the index
   */
  publish(image: string, ...archives: string[]): Promise<string>;
  close(): Promise<void>;
}

/**
 * Runs the CNCF Distribution registry on an address of this machine. For lab hosts, use the first address of the lab's
 * subnet.
 */
export async function startMirror(
  host: string,
  options: { readonly protocol?: "http"; readonly login?: { username: string; password: string } } = {},
): Promise<Mirror> {
  const directory = await mkdtemp(join(tmpdir(), "mirror-"));
  const path = (name: string) => join(directory, name);
  const port = await freePort();
  const address = `${host}:${port}`;
  const { caCertificate, certificate, key } = await serverIdentity(host);
  const { username = "anonymous", password = "none" } = options.login ?? {};
  const config = {
    version: 0.1,
    log: { level: "error", accesslog: { disabled: true } },
    storage: { filesystem: { rootdirectory: path("data") } },
    http: {
      addr: address,
      ...(options.protocol ? {} : { tls: { certificate: path("tls.crt"), key: path("tls.key") } }),
    },
    ...(options.login ? { auth: { htpasswd: { realm: "mirror", path: path("htpasswd") } } } : {}),
  };
  const caFile = `${directory}.pem`;
  await writeFile(caFile, caCertificate, { mode: 0o644 });
  await writeFile(path("tls.crt"), certificate);
  await writeFile(path("tls.key"), key);
  await writeFile(path("htpasswd"), `${username}:${await hash(password, 5)}\n`);
  await writeFile(path("config.yml"), JSON.stringify(config));
  const env = { OTEL_TRACES_EXPORTER: "none" };
  const child = spawn(registryBinary, ["serve", path("config.yml")], { env, stdio: "ignore" });
  const open = () =>
    new Promise<Socket>((resolve, reject) => {
      const socket = connect(port, host, () => resolve(socket)).on("error", reject);
    });
  const agent = options.protocol
    ? Object.assign(new Agent(), { createConnection: () => connect(port, host) })
    : new TunnelAgent({ open, address: host, caCertificate, connections: 1 });
  const client = new RegistryClient({ host: address, username, password, agent });
  for (let attempt = 0; ; attempt++) {
    const failure = await client.check().catch((error: Error) => error);
    if (!failure) break;
    if (attempt === 300 || child.exitCode !== null) throw failure;
    await sleep(100);
  }
  return {
    address,
    caFile,
    async publish(image, ...archives) {
      const [repository = "", tag = ""] = image.split(":");
      const manifests = [];
      for (const archive of archives) {
        const { id, config, layers, manifest, manifestDigest, architecture } = await readArchive(archive);
        for (const blob of [{ ...config, digest: id }, ...layers])
          await client.putBlob(repository, blob.digest, blob.size, () => readPart(archive, blob));
        await client.putManifest(repository, manifestDigest, manifest, manifestDigest);
        const platform = { os: "linux", architecture };
        manifests.push({
          mediaType: mediaTypes.manifest,
          digest: manifestDigest,
          size: manifest.length,
          platform,
        });
      }
      const mediaType = "application/vnd.docker.distribution.manifest.list.v2+json";
      const index = JSON.stringify({ schemaVersion: 2, mediaType, manifests });
      await client.putManifest(repository, tag, index, digestOf(index), mediaType);
      return digestOf(index);
    },
    async close() {
      agent.destroy();
      if (child.exitCode === null && child.kill()) await once(child, "exit");
      await Promise.all([directory, caFile].map((one) => rm(one, { recursive: true })));
    },
  };
}
