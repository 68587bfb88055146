/** This machine's Docker Engine pulls from a stub of a registry, which redirects downloads to another port, as Docker Hub does. */

import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { docker, tryDocker } from "../../dev/lab/docker.js";
import { pull } from "../../src/actions/images/pull.js";
import { checkImages } from "../../src/actions/preflight/check-images.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { dockerSocket } from "../../src/runtime/docker/container.js";
import { freePort } from "../support/runtime/ports.js";

const engine = async () => connect(dockerSocket);
const server = { name: "s1", ssh: { host: "s1", port: 22, user: "root", hostKey: "" } };
const login = { address: "127.0.0.1", username: "ann", password: "hunter2?>>" };

/** Serves one image to `login`, and returns its reference. @param downloadPort default: the registry's own port */
async function serveImage(downloadPort?: number): Promise<string> {
  const stored = new Map<string, string>();
  const put = (type: string, content: string) => {
    const digest = `sha256:${sha256(content)}`;
    stored.set(digest, content);
    return { mediaType: `application/vnd.oci.image.${type}`, digest, size: content.length };
  };
  const layer = put("layer.v1.tar", "\0".repeat(1024));
  const config = {
    architecture: process.arch === "x64" ? "amd64" : process.arch,
    os: "linux",
    author: randomUUID(),
    rootfs: { type: "layers", diff_ids: [layer.digest] },
  };
  const parts = { config: put("config.v1+json", JSON.stringify(config)), layers: [layer] };
  const manifest = put("manifest.v1+json", JSON.stringify({ schemaVersion: 2, ...parts }));
  const registry = createServer(({ url = "", headers }, response) => {
    const [, kind, digest = ""] = /(\w+)\/(sha256:\w+)/.exec(url) ?? [];
    if (kind === "download") return void response.end(stored.get(digest));
    if (headers.authorization !== `Basic ${btoa(`${login.username}:${login.password}`)}`)
      return void response.writeHead(401, { "www-authenticate": 'Basic realm="stub"' }).end();
    const location = `http://127.0.0.1:${downloadPort ?? port}/download/${digest}?sig=canary`;
    if (kind === "blobs") return void response.writeHead(307, { location }).end();
    const body = stored.get(digest) ?? "";
    response.writeHead(200, { "content-type": manifest.mediaType, "content-length": body.length }).end(body);
  }).listen(0, "127.0.0.1");
  await once(registry, "listening");
  const { port } = registry.address() as AddressInfo;
  const reference = `127.0.0.1:${port}/peer:1@${manifest.digest}`;
  onTestFinished(async () => {
    registry.close();
    await tryDocker(["image", "rm", reference]);
  });
  return reference;
}

test("an image is pulled by its digest, but only with the login", async () => {
  const reference = await serveImage();
  await expect(pull(engine, { server, reference }, undefined)).rejects.toThrow("set images.credentials");
  await pull(engine, { server, reference }, login);
  expect(await docker(["image", "inspect", "--format={{.Os}}", reference])).toMatch(/^linux/);
});

// The engine retries for 50 s.
test("a blocked download host passes the preflight, and the pull names it", { tags: "full" }, async () => {
  const closed = await freePort();
  const reference = await serveImage(closed);
  const access = { login: { ...login, address: reference }, onHub: new Map() };
  expect(await checkImages({ pulls: [reference] }, engine, access)).toMatchObject([{ verdict: "pass" }]);
  const { message } = await pull(engine, { server, reference }, login).catch((error) => error);
  expect(message).toContain(`127.0.0.1:${closed}: connect: connection refused`);
  expect(message).toContain("the hosts to which it redirects downloads");
  expect(message).not.toContain("canary");
});
