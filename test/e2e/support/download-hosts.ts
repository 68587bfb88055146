/** Stubs of GitHub, get.pulumi.com and Docker Hub. They serve our own builds under the published names. */

import { once } from "node:events";
import { copyFile, mkdir, readFile, rm } from "node:fs/promises";
import { type IncomingMessage, request, type ServerResponse } from "node:http";
import { createServer } from "node:https";
import { basename, dirname, join } from "node:path";
import { debianBases, ensureDebianBase } from "../../../dev/lab/debian-base.js";
import { docker } from "../../../dev/lab/docker.js";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { archOf } from "../../../dev/lab/inventory.js";
import { buildPlugins } from "../../../dev/providers/build.js";
import { pulumiArchiveUrl, pulumiChecksumsUrl } from "../../../dev/scripts/setup/pulumi-cli.js";
import { toolFolder } from "../../../dev/tools/go-tools.js";
import { chosenSource } from "../../../dev/tools/source.js";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";
import { publishedImage } from "../../../src/topology/fabric/plan/versions.js";
import type { ServerIdentity } from "../../support/actions/images/certificates.js";
import { type Mirror, startMirror } from "../../support/actions/images/mirror.js";

export const downloadHostNames = ["github.com", "api.github.com", "get.pulumi.com", "registry-1.docker.io"];

/** The served plugins are launchers of the bundles in this directory, which the client needs at the same path. */
export const pluginBundles = cachePath("download-hosts", "plugins");

export interface DownloadHosts {
  /** The injected faults. `plugin` affects only the `tls` provider. */
  readonly faults: Set<"checksum" | "rate limit" | "plugin">;
  /** The path of every request so far. */
  readonly requests: string[];
  close(): Promise<void>;
}

/** Listens on port 443 of an address of this machine, for all {@link downloadHostNames}. */
export async function startDownloadHosts(address: string, identity: ServerIdentity): Promise<DownloadHosts> {
  const files = await releaseFiles();
  const registry = await startMirror("127.0.0.1", { protocol: "http" });
  await publishImages(registry);
  const faults: DownloadHosts["faults"] = new Set();
  const requests: string[] = [];

  function serveImage(incoming: IncomingMessage, response: ServerResponse): void {
    const { url = "", method, headers } = incoming;
    if (faults.has("rate limit") && url.includes("/manifests/")) {
      const errors = [{ code: "TOOMANYREQUESTS", message: "You have reached your pull rate limit." }];
      response.writeHead(429, { "content-type": "application/json" }).end(JSON.stringify({ errors }));
      return;
    }
    request(`http://${registry.address}${url}`, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    ).end();
  }

  function serveFile({ url = "" }: IncomingMessage, response: ServerResponse): void {
    const file = files.get(basename(url));
    if (faults.has("plugin") && /pulumi-(resource-)?tls/.test(url)) response.writeHead(503).end();
    else if (!file) response.writeHead(404).end();
    // GitHub serves the files of a release from another address.
    else if (url.includes("/releases/download/"))
      response.writeHead(302, { location: `/assets/${basename(url)}` }).end();
    else response.end(faults.has("checksum") && url.endsWith(".tar.gz") ? file.subarray(1) : file);
  }

  const server = createServer({ cert: identity.certificate, key: identity.key }, (incoming, response) => {
    requests.push(incoming.url ?? "");
    (incoming.url?.startsWith("/v2/") ? serveImage : serveFile)(incoming, response);
  });
  await once(server.listen(443, address), "listening");
  return {
    faults,
    requests,
    async close() {
      server.close().closeAllConnections();
      await registry.close();
    },
  };
}

/** Packs the CLI and the fallback plugins in the layout of Pulumi's releases. @returns the files by name */
async function releaseFiles(): Promise<Map<string, Buffer>> {
  const folder = dirname(pluginBundles);
  await rm(folder, { recursive: true, force: true });
  await mkdir(join(folder, "pulumi"), { recursive: true });
  const { providers, languageHost } = await buildPlugins(pluginBundles);
  for (const program of [join(toolFolder, "pulumi"), languageHost])
    await copyFile(program, join(folder, "pulumi", basename(program)));
  const files = new Map<string, Buffer>();
  const pack = async (name: string, cwd: string, member: string) => {
    await run(["tar", "--use-compress-program=gzip -1", "-cf", join(folder, name), member], { cwd });
    const archive = await readFile(join(folder, name));
    files.set(name, archive);
    return archive;
  };
  const cli = basename(pulumiArchiveUrl(process.arch));
  const checksum = sha256(await pack(cli, folder, "pulumi"));
  files.set(basename(pulumiChecksumsUrl), Buffer.from(`${checksum}  ${cli}\n`));
  for (const { name, version, directory } of providers) {
    const program = `pulumi-resource-${name}`;
    await pack(`${program}-v${version}-linux-${archOf(process.arch)}.tar.gz`, directory, program);
  }
  return files;
}

async function publishImages(registry: Mirror): Promise<void> {
  await ensureImages("go-chaincode", console.log);
  for (const name of [
    "fabric-orderer",
    "fabric-peer",
    "fabric-zookeeper",
    "fabric-kafka",
    "registry",
    "base-go",
  ])
    await registry.publish(publishedImage(name, "2.5").image, cachePath("images", `${name}.tar`));
  const base = cachePath("download-hosts", "debian.tar");
  await docker(["save", "--output", base, await ensureDebianBase(await chosenSource(), console.log)]);
  await registry.publish(debianBases.download, base);
}
