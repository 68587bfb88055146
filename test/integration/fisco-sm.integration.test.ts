/** The planned files of an SM chain, our client and the Java SDK, against upstream's TLS code. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Duplex } from "node:stream";
import { text } from "node:stream/consumers";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { smTlsOver } from "../../src/actions/fisco/sm-tls.js";
import type { TlsClient } from "../../src/actions/tls-over.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { persistentPost } from "../../src/runtime/exchange.js";
import { run } from "../../src/runtime/process.js";
import { sdkBundle } from "../../src/topology/fisco/plan/sdk-bundle.js";
import { airSdkVersion, FiscoSdk } from "../e2e/support/fisco-sdk.js";
import {
  fourNodes,
  generateFiscoMaterial,
  planOf,
  settingsOf,
  sourcesOf,
} from "../support/topology/fisco/chain.js";

/** Plans a chain before a CA rotation, or in one of its phases. */
function chainOf(phase?: "trust" | "reissue" | "complete") {
  const caRotation = phase && { generation: 2, phase, date: "2026-03-02T00:00:00Z" };
  const { fisco, services } = planOf(
    settingsOf({ ...fourNodes, version: "3.16.4", crypto: "sm", caRotation }),
  );
  const sources = sourcesOf(fisco);
  const isNew = (id: string) =>
    id === "other-chain" ? phase === "trust" : phase === "reissue" || phase === "complete";
  const random = Object.keys(sources.keys.random).map((id) => [
    id,
    sha256(`${id.replace("other-", "")} ${isNew(id)}`),
  ]);
  const material = generateFiscoMaterial(fisco, {
    ...sources,
    keys: { random: Object.fromEntries(random), rsa: {} },
  });
  const content = (name = "") => material.get(name) ?? expect.unreachable(name);
  const { material: own, encryption } =
    fisco.sdks.find(({ agency }) => agency === "bank") ?? expect.unreachable();
  const files = services.find(({ name }) => name === "node0")?.files ?? [];
  return {
    fisco,
    /** The files of a node of the agency `union`. */
    node: Object.fromEntries(
      files.flatMap(({ path, source }) => (source.kind === "material" ? [[path, content(source.name)]] : [])),
    ),
    /** The SDK of another agency. */
    sdk: {
      ca: content(own.ca),
      certificate: content(own.certificate),
      key: content(own.key),
      encryption: { certificate: content(encryption?.certificate), key: content(encryption?.key) },
    },
  };
}

async function written(files: Readonly<Record<string, string>>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "sm-"));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

async function listening(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

const first = chainOf();
const echo = createHttpServer(async (request, response) => response.end(await text(request).catch(() => "")));
let sdk: FiscoSdk;
let echoPort: number;

beforeAll(async () => {
  sdk = await FiscoSdk.build(airSdkVersion);
  echoPort = await listening(echo);
}, 600_000);
afterAll(() => void echo.close());

/** Starts the TLS of a node in front of the echo server. @returns its port */
async function serve({ node }: typeof first): Promise<number> {
  const [program = "", ...args] = await sdk.smProxy(join(await written(node), "data/conf"), echoPort);
  const proxy = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void proxy.kill());
  const [port] = await Promise.race([
    once(proxy.stdout, "data"),
    once(proxy, "exit").then(() => expect.unreachable("the proxy has exited")),
  ]);
  return Number(port);
}

const postTo = (port: number, client: TlsClient, name = "node0") =>
  persistentPost("node", () => smTlsOver(connect(port, "127.0.0.1").setNoDelay(), name, client));

test("OpenSSL accepts each certificate's signature, and reads each key", async () => {
  const cwd = join(await written(first.node), "data/conf");
  for (const name of ["sm_ssl", "sm_enssl"]) {
    const own = await run(["openssl", "pkey", "-pubout", "-check", "-in", `${name}.key`], { cwd });
    expect(own).toContain(await run(["openssl", "x509", "-noout", "-pubkey", "-in", `${name}.crt`], { cwd }));
    const userId = ["-vfyopt", "distid:1234567812345678"];
    await run(["openssl", "verify", ...userId, "-partial_chain", "-CAfile", "sm_ca.crt", `${name}.crt`], {
      cwd,
    });
  }
});

test("the requests of a probe share one handshake, and may span records", async () => {
  const post = postTo(await serve(first), first.sdk);
  const connected = vi.fn();
  echo.on("connection", connected);
  const bodies = [
    "a",
    "b".repeat(16_384),
    "c".repeat(300_000),
    ...Array.from({ length: 16 }, (_, size) => "d".repeat(size)),
  ];
  await post("first");
  expect((await Promise.all(bodies.map(post))).map(({ body }) => body)).toEqual(bodies);
  expect(connected).toHaveBeenCalledOnce();
});

test.each([
  { node: "trust", client: undefined, trusts: undefined, error: undefined },
  { node: "reissue", client: "trust", trusts: "trust", error: undefined },
  { node: "trust", client: "reissue", trusts: "reissue", error: undefined },
  { node: "complete", client: "reissue", trusts: "reissue", error: undefined },
  { node: "complete", client: undefined, trusts: "complete", error: "the server sent the alert unknown CA" },
  { node: "reissue", client: undefined, trusts: undefined, error: "no trusted CA has signed" },
] as const)("a node in phase $node, a key of phase $client, the CAs of $trusts: $error", async (row) => {
  const client = { ...chainOf(row.client).sdk, ca: chainOf(row.trusts).sdk.ca };
  const response = postTo(await serve(chainOf(row.node)), client)("x");
  if (row.error) await expect(response).rejects.toThrow(row.error);
  else expect(await response).toEqual({ status: 200, body: "x" });
});

test("another node's certificate, and an expired one, are refused", async () => {
  const port = await serve(first);
  await expect(postTo(port, first.sdk, "node1")("x")).rejects.toThrow("not that of node1");
  vi.useFakeTimers({ toFake: ["Date"], now: new Date("2040-01-01") });
  onTestFinished(() => void vi.useRealTimers());
  await expect(postTo(port, first.sdk)("x")).rejects.toThrow("has expired");
});

test("the Java SDK completes the handshake with the bundle", async () => {
  const peers = [`127.0.0.1:${await serve(first)}`];
  const bundle = await written(sdkBundle(first.fisco, "bank", { ...first.sdk, peers }, undefined));
  const upgrades: unknown[] = [];
  echo.on("upgrade", ({ headers }, socket) => {
    upgrades.push(headers.upgrade);
    socket.destroy();
  });
  await expect(sdk.useContract(bundle, "x")).rejects.toThrow();
  expect(upgrades).toContain("websocket");
}, 120_000);

/** Forwards to a port, and inverts some bits of the server's byte at `offset`. */
async function corrupting(port: number, offset: number, bits: number) {
  const server = createServer({ noDelay: true }, (client) => {
    const node = connect(port, "127.0.0.1").setNoDelay();
    let before = 0;
    node.on("data", (chunk: Buffer) => {
      const at = offset - before;
      before += chunk.length;
      if (at >= 0 && at < chunk.length) {
        chunk.writeUInt8(chunk.readUInt8(at) ^ bits, at);
        // A larger length leaves the client waiting for more.
        setTimeout(() => client.end(), 300);
      }
      client.write(chunk);
    });
    node.on("error", () => {}).on("close", () => client.end());
    client
      .on("error", () => {})
      .on("close", () => node.destroy())
      .pipe(node);
  });
  return { port: await listening(server), close: () => void server.close() };
}

/** The errors that the client words itself. Any other would come from a parser that has read out of bounds. */
const ownError = /^(TLS: |the connection was closed|closed the connection)/;

test("no altered byte from the server goes unnoticed", async () => {
  const port = await serve(first);
  const socket = connect(port, "127.0.0.1");
  await persistentPost("node", () => smTlsOver(socket, "node0", first.sdk))("x");
  // The signature's length varies by a few bytes.
  const offsets = fc.oneof(
    fc.nat(110),
    fc.nat(socket.bytesRead - 8),
    fc.nat(400).map((back) => socket.bytesRead - 8 - back),
  );
  await fc.assert(
    fc.property(offsets, fc.integer({ min: 1, max: 255 }), async (offset, bits) => {
      const proxy = await corrupting(port, offset, bits);
      await expect(postTo(proxy.port, first.sdk)("x").finally(proxy.close)).rejects.toThrow(ownError);
    }),
    { numRuns: 100 },
  );
}, 120_000);

test("any edit of a recorded handshake ends with an error of the client's own", async () => {
  const socket = connect(await serve(first), "127.0.0.1");
  const chunks: Buffer[] = [];
  socket.on("data", (chunk: Buffer) => chunks.push(chunk));
  (await smTlsOver(socket, "node0", first.sdk)).destroy();
  const recorded = Buffer.concat(chunks);
  const edit = fc.record({
    at: fc.oneof(fc.nat(120), fc.nat(recorded.length)),
    removed: fc.nat(8),
    inserted: fc.uint8Array({ maxLength: 8 }),
    keepsLength: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 4 }), async (edits) => {
      let bytes = recorded;
      for (const { at, removed, inserted, keepsLength } of edits)
        bytes = Buffer.concat([
          bytes.subarray(0, at),
          inserted,
          bytes.subarray(at + (keepsLength ? inserted.length : removed)),
        ]);
      const replay = new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() });
      replay.push(bytes);
      replay.push(null);
      await expect(smTlsOver(replay, "node0", first.sdk)).rejects.toThrow(ownError);
    }),
    { numRuns: 300 },
  );
}, 120_000);
