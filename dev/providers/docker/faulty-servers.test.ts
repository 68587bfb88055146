import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { SshPool } from "../../../src/runtime/ssh/pool.js";
import { useLimits } from "../../../test/support/runtime/limits.js";
import {
  startAgent,
  startServer,
  type TestAgent,
  type TestServerOptions,
} from "../../../test/support/runtime/ssh-server.js";
import { Engine } from "./engine.js";
import { daemonAddress, Transport } from "./transport.js";

useLimits({ lookSeconds: 0.5, killSeconds: 0.5, outputBytes: 1024 * 1024 });

let agent: TestAgent;
beforeAll(async () => {
  agent = await startAgent();
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await agent.close();
});

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

/** Starts an SSH server and returns a Docker client that connects through it. */
async function engineBehind(server: Omit<TestServerOptions, "authorized">): Promise<Engine> {
  const { target, close } = await startServer({ authorized: agent.publicKey, ...server });
  const pool = new SshPool();
  const host = `ssh://${target.user}@${target.host}:${target.port}`;
  const transport = new Transport(
    daemonAddress(host, ["-o", `KnownHostsCommand=/bin/echo %H ${target.hostKey}`], pool),
  );
  ends.push(
    close,
    () => pool.close(),
    () => transport.close(),
  );
  return new Engine(transport);
}

/** Starts a daemon that handles the version ping and passes all other requests to `answer`. */
async function daemon(reply: RequestListener): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "daemon-"));
  const server = createServer((request, response) =>
    request.url === "/_ping" ? response.end("OK") : reply(request, response),
  );
  const socket = join(folder, "docker.sock");
  await new Promise<void>((resolve) => server.listen(socket, resolve));
  ends.push(() => {
    server.closeAllConnections();
    server.close();
    rmSync(folder, { recursive: true });
  });
  return socket;
}

const probe = { what: "look", method: "GET", path: "/info" } as const;

test("Docker API calls go through SSH and reuse connections", async () => {
  const socket = await daemon((_, response) =>
    response.writeHead(200, { "content-type": "application/json" }).end('{"ID":"x"}'),
  );
  const engine = await engineBehind({ socket });
  for (let turn = 0; turn < 12; turn++)
    expect(await engine.json(probe)).toEqual({ status: 200, body: { ID: "x" } });
});

test("every concurrent call to an unresponsive daemon times out", async () => {
  const engine = await engineBehind({ fault: "stuck" });
  const calls = Array.from({ length: 20 }, () => engine.json(probe));
  for (const call of await Promise.allSettled(calls))
    expect(call).toMatchObject({
      status: "rejected",
      reason: { failure: "timeout", message: expect.stringContaining("the Docker daemon sent no data for") },
    });
});

test("a call fails if the daemon stalls mid-response", async () => {
  const socket = await daemon((_, response) => response.writeHead(200).write('{"ID":'));
  await expect((await engineBehind({ socket })).json(probe)).rejects.toThrow(
    "the Docker daemon sent no data",
  );
});

test("a call fails if the response is unbounded", async () => {
  const socket = await daemon((_, response) => {
    const more = () => {
      while (response.write("x".repeat(64 * 1024)));
    };
    response.on("drain", more);
    more();
  });
  const engine = await engineBehind({ socket });
  await expect(engine.json(probe)).rejects.toThrow("response exceeds 1 MiB");
});
