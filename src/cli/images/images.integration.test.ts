import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createServer, get, type RequestListener } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { parse, stringify } from "yaml";
import { serverIdentity } from "../../../test/support/actions/images/certificates.js";
import { type Mirror, startMirror } from "../../../test/support/actions/images/mirror.js";
import { writeLegacyArchive } from "../../../test/support/artifacts/archives.js";
import { selecting } from "../../../test/support/cli/cli.js";
import { readArchive } from "../../artifacts/images/archive.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import { createProgram } from "../program.js";

const release = "fisco-bcos-air-3.16.4-amd64.tar.gz";
const login = { username: "reader", password: "canary-password" };
const archives = mkdtempSync(join(tmpdir(), "published-"));
let folder = "";
let secure: Mirror;
let plain: Mirror;
let digest = "";

/** Publishes an image for each architecture. Returns the digest of their index. */
async function publish(mirror: Mirror, tag: string, note = tag) {
  const files = [];
  for (const architecture of ["amd64", "arm64"]) {
    const file = join(archives, `${note}-${architecture}.tar`);
    await writeLegacyArchive(file, { layers: [Buffer.alloc(70_000, note)], note, architecture });
    files.push(file);
  }
  return mirror.publish(`hub/library/ubuntu:${tag}`, ...files);
}

beforeAll(async () => {
  [secure, plain] = await Promise.all([
    startMirror("127.0.0.1", { login }),
    startMirror("127.0.0.1", { protocol: "http" }),
  ]);
  digest = await publish(secure, "24.04");
  await publish(plain, "24.04");
});
afterAll(async () => {
  await Promise.all([secure.close(), plain.close()]);
  rmSync(archives, { recursive: true });
});
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "images-"));
  writeFileSync(join(folder, "Pulumi.yaml"), "name: test\n");
  vi.stubEnv("DOCKER_CONFIG", folder);
  writeFileSync(join(folder, "node.tar.gz"), gzipSync("node"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const lockFile = () => join(folder, "Pulumi.site.images.lock");
const locked = () => parse(readFileSync(lockFile(), "utf8")).images;
const fromSecure = () => ({ mirror: `${secure.address}/hub`, mirrorCaFile: secure.caFile });
const fromPlain = () => ({ mirror: `${plain.address}/hub` });

/** Runs the CLI on a stack file whose only server has no host key yet. */
async function run(line: string, images: object, amd64 = "node.tar.gz"): Promise<string> {
  const file = join(folder, "Pulumi.site.yaml");
  const config = {
    "consortium:servers": { s1: { address: "10.0.0.1", cpus: 8, memory: "32GiB", disk: "1TiB" } },
    "consortium:images": images,
    "consortium:fisco": {
      version: "3.16.4",
      releaseArchive: { amd64 },
      agencies: { bank: { nodes: { node0: "s1" } } },
    },
  };
  writeFileSync(file, stringify({ config }));
  let output = "";
  const spy = vi.spyOn(process.stdout, "write").mockImplementation((text) => {
    output += text;
    return true;
  });
  const words = ["images", ...line.replace("$OUT", join(folder, "out")).split(" "), ...selecting(file)];
  await createProgram(() => {})
    .parseAsync(words, { from: "user" })
    .finally(() => spy.mockRestore());
  return output;
}

/** Serves HTTP on loopback until the test ends. Returns `address:port`. */
async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("pin writes the digest of the index, through a mirror with a private CA and a login", async () => {
  const images = { ...fromSecure(), credentials: { address: secure.address, ...login } };
  await run("pin --dry-run", images);
  expect(existsSync(lockFile())).toBe(false);
  expect(await run("pin", images)).toContain("Wrote Pulumi.site.images.lock");
  expect(locked()).toEqual({
    "base-ubuntu": {
      requested: "default",
      image: "docker.io/library/ubuntu:24.04",
      digest,
      architectures: ["amd64", "arm64"],
    },
  });
});

test.each(["auths", "credential helper"])("pin uses the login that docker login stored: %s", async (kind) => {
  const auth = Buffer.from(`${login.username}:${login.password}`).toString("base64");
  const config =
    kind === "auths" ? { auths: { [`https://${secure.address}`]: { auth } } } : { credsStore: "test" };
  writeFileSync(join(folder, "config.json"), JSON.stringify(config));
  const answer = JSON.stringify({ Username: login.username, Secret: login.password });
  writeFileSync(
    join(folder, "docker-credential-test"),
    `#!/bin/sh\n[ "$(cat)" = ${secure.address} ] && echo '${answer}'\n`,
    { mode: 0o755 },
  );
  vi.stubEnv("PATH", `${folder}:${process.env.PATH}`);
  await run("pin", fromSecure());
  expect(locked()["base-ubuntu"].digest).toBe(digest);
});

test.each([
  {
    config: () => ({ auths: { [secure.address]: { auth: btoa("reader:"), identitytoken: "t" } } }),
    message: "config.json has an identity token, which only Docker can use. Set images.credentials",
  },
  { config: () => ({ credsStore: "token" }), message: "docker-credential-token has an identity token" },
  { config: () => ({ credsStore: "absent" }), message: "docker-credential-absent get failed" },
  { config: () => ({ auths: [] }), message: "config.json has an invalid value at auths" },
])("pin names an unusable login only if the registry needs one: $message", async ({ config, message }) => {
  writeFileSync(join(folder, "config.json"), JSON.stringify(config()));
  const helper = `#!/bin/sh\necho '{"Username": "<token>", "Secret": "t"}'\n`;
  writeFileSync(join(folder, "docker-credential-token"), helper, { mode: 0o755 });
  vi.stubEnv("PATH", `${folder}:${process.env.PATH}`);
  await expect(run("pin", fromSecure())).rejects.toThrow(message);
  await run("pin", fromPlain());
  await run("pin --update", { ...fromSecure(), credentials: { address: secure.address, ...login } });
  expect(locked()["base-ubuntu"].digest).toBe(digest);
});

test("a tag that has moved changes the lock file only with --update", async () => {
  onTestFinished(async () => void (await publish(plain, "24.04")));
  const first = await publish(plain, "24.04", "first");
  await run("pin", fromPlain());
  const second = await publish(plain, "24.04", "second");
  expect(await run("pin", fromPlain())).toContain("Every image was already pinned");
  expect(locked()["base-ubuntu"].digest).toBe(first);
  await expect(
    run("pin", { ...fromSecure(), credentials: { address: secure.address, ...login } }),
  ).rejects.toThrow("does not have this digest");
  await run("pin --update", fromPlain());
  expect(locked()["base-ubuntu"].digest).toBe(second);
});

test.each([
  {
    images: () => ({ mirror: secure.address }),
    message: "is not trusted (unable to verify the first certificate). Set images.mirrorCaFile",
  },
  { images: fromSecure, message: "denied access. Check the image's name, or set images.credentials" },
  {
    images: () => ({ ...fromSecure(), credentials: { address: secure.address, ...login, password: "x" } }),
    message: "denied access with the login from images.credentials",
  },
  { images: () => ({ mirror: plain.address }), message: "has no such image" },
  { images: () => ({ mirror: "127.0.0.1:1" }), message: /cannot reach 127.0.0.1:1 .* needs a proxy$/m },
  { images: () => ({ mirror: "registry.example.com" }), message: "the mirror is a placeholder" },
  { images: () => ({ miror: "m.internal" }), message: "images.miror" },
  {
    images: () => ({ mirror: secure.address, mirrorCaFile: "Pulumi.yaml" }),
    message: "contains no valid PEM certificate",
  },
  {
    images() {
      writeFileSync(join(folder, "bundle.pem"), readFileSync(secure.caFile, "utf8").repeat(200));
      return { mirror: secure.address, mirrorCaFile: "bundle.pem" };
    },
    message: "has more than 64 KiB of certificates",
  },
])("pin writes nothing and reports: $message", async ({ images, message }) => {
  await expect(run("pin", images())).rejects.toThrow(message);
  expect(existsSync(lockFile())).toBe(false);
});

test("pin connects to Docker Hub through HTTPS_PROXY, and reports a refusal", async () => {
  const tunnels: unknown[] = [];
  const proxy = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void proxy.close());
  proxy.on("connect", ({ url }, socket) => {
    tunnels.push(url);
    socket.end("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
  });
  await once(proxy, "listening");
  vi.stubEnv("HTTPS_PROXY", `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  vi.stubEnv("NO_PROXY", "bank.internal");
  await expect(run("pin", {})).rejects.toThrow("docker.io or the proxy returned status 403");
  expect(tunnels).toEqual(["registry-1.docker.io:443"]);
});

test("behind a proxy, pin verifies the certificate of a mirror at an IP address", async () => {
  const { caCertificate, certificate: cert, key } = await serverIdentity("192.0.2.1");
  const mirror = createTlsServer({ cert, key }, (_, response) => response.writeHead(404).end());
  const proxy = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void proxy.close());
  proxy.on("connect", (_, socket) => {
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    mirror.emit("connection", socket);
  });
  await once(proxy, "listening");
  vi.stubEnv("HTTPS_PROXY", `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  vi.stubEnv("NO_PROXY", "bank.internal");
  writeFileSync(join(folder, "ca.pem"), caCertificate);
  await expect(run("pin", { mirror: "192.0.2.1", mirrorCaFile: "ca.pem" })).rejects.toThrow(
    "has no such image",
  );
  await expect(run("pin", { mirror: "192.0.2.2", mirrorCaFile: "ca.pem" })).rejects.toThrow("is not trusted");
});

test("pin does not overwrite a lock file with a merge conflict", async () => {
  writeFileSync(lockFile(), "<<<<<<< HEAD\nimages: {}\n");
  await expect(run("pin", fromPlain())).rejects.toThrow("the lock file is invalid");
});

test.each([
  { args: "", architecture: "amd64" },
  { args: " --arch arm64", architecture: "arm64" },
])(
  "export writes the $architecture archive that images.archives reads, and skips it the next time",
  async ({ args, architecture }) => {
    expect(await run(`export $OUT${args}`, { ...fromPlain(), archives: "out" })).toContain("downloaded");
    const { manifestDigest } = await readArchive(join(archives, `24.04-${architecture}.tar`));
    expect(await readArchive(join(folder, "out/base-ubuntu.tar"))).toMatchObject({
      architecture,
      manifestDigest,
      tags: ["docker.io/library/ubuntu:24.04"],
    });
    expect(locked()["base-ubuntu"].digest).toBe(digest);
    expect(await run(`export $OUT${args}`, fromPlain())).toContain("up to date");
  },
);

test("export replaces its own earlier archive, and no other file", async () => {
  await run("export $OUT", fromPlain());
  expect(await run("export $OUT --arch arm64", fromPlain())).toContain("downloaded");
  for (const name of ["base-ubuntu.tar", release]) {
    const file = join(folder, "out", name);
    writeFileSync(file, "my own build");
    await expect(run("export $OUT", fromPlain())).rejects.toThrow(`${name} exists`);
    expect(readFileSync(file, "utf8")).toBe("my own build");
    rmSync(file);
  }
  expect(await run("export $OUT", fromPlain())).toContain("downloaded");
});

test("export follows token authentication and redirects, and keeps nothing of a damaged layer", async () => {
  let damaged = true;
  const tokensAtStorage: unknown[] = [];
  const storage = await serve((request, response) => {
    tokensAtStorage.push(request.headers.authorization);
    get(
      `http://${plain.address}${request.url}`,
      { headers: { accept: request.headers.accept ?? "" } },
      (upstream) => {
        if (damaged && upstream.headers["content-length"] === "70000")
          upstream.resume().on("end", () => response.end("other"));
        else upstream.pipe(response);
      },
    );
  });
  const mirror = await serve(({ url = "", headers }, response) => {
    if (url.startsWith("/token")) response.setHeader("content-type", "application/json").end('{"token":"t"}');
    else if (headers.authorization === "Bearer t")
      response.writeHead(307, { location: `http://${storage}${url}` }).end();
    else
      response
        .writeHead(401, { "www-authenticate": `Bearer realm="http://${headers.host}/token",service="s"` })
        .end();
  });
  mkdirSync(join(folder, "out"));
  await expect(run("export $OUT", { mirror: `${mirror}/hub` })).rejects.toThrow("the registry sent sha256:");
  expect(readdirSync(join(folder, "out"))).toEqual([release]);
  damaged = false;
  await run("export $OUT", { mirror: `${mirror}/hub` });
  expect(readdirSync(join(folder, "out"))).toEqual(["base-ubuntu.tar", release]);
  expect(new Set(tokensAtStorage)).toEqual(new Set([undefined]));
});

test("a release archive is pinned through a redirect, and every other source must have the same content", async () => {
  const { caCertificate, certificate: cert, key } = await serverIdentity("127.0.0.1");
  const server = createTlsServer({ cert, key }, ({ url }, response) => {
    if (url === "/release") response.writeHead(302, { location: "/asset" }).end();
    else
      response
        .writeHead(url === "/missing" ? 404 : 200)
        .end(url === "/asset" ? gzipSync("released") : "<html>");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const site = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  await expect(run("pin", fromPlain(), `${site}/release`)).rejects.toThrow("certificate");
  writeFileSync(join(folder, "ca.pem"), caCertificate);
  vi.stubEnv("CURL_CA_BUNDLE", join(folder, "ca.pem"));
  await expect(run("pin", fromPlain(), `${site}/missing`)).rejects.toThrow("404");
  await expect(run("pin", fromPlain(), `${site}/login`)).rejects.toThrow("is not a .tar.gz archive");
  expect(existsSync(lockFile())).toBe(false);

  const pinned = () => parse(readFileSync(lockFile(), "utf8")).releases;
  expect(await run("export $OUT", fromPlain(), `${site}/release`)).toContain(
    "set fisco.releaseArchive.amd64 to",
  );
  expect(pinned()).toEqual({ "fisco-bcos-air 3.16.4 amd64": sha256(gzipSync("released")) });
  expect(await run("pin", { archives: "out" }, `out/${release}`)).toContain("already pinned");
  await expect(run("pin", fromPlain())).rejects.toThrow("images pin --update fisco-bcos-air");
  await run("pin --update fisco-bcos-air", fromPlain());
  expect(Object.values(pinned())).toEqual([sha256(gzipSync("node"))]);
});
