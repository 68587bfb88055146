import { closeSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { createServer as createHttpServer, type ServerResponse } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { selecting, spawnCli, writeStackFile } from "../../../test/support/cli/cli.js";
import type { TestAgent, TestServer } from "../../../test/support/runtime/ssh-server.js";
import { startAgent, startServer } from "../../../test/support/runtime/ssh-server.js";
import { rangeOf } from "./logs.js";

/* Runs the CLI against an SSH server and a fake Docker daemon. */

let folder = "";
let file = "";
let agent: TestAgent;
let server: TestServer;
let engine: ReturnType<typeof createHttpServer>;
/** The open `--follow` requests to the fake daemon. */
let followed: { readonly path: string; readonly response: ServerResponse }[] = [];

const history: Readonly<Record<string, string[]>> = {
  "dev-kafka1": ["2025-06-01T10:00:00.000000001Z one", "2025-06-01T10:00:00.000000003Z three"],
  "dev-kafka2": ["2025-06-01T10:00:00.000000002Z two", "2025-06-01T10:00:00.000000004Z four"],
};

function frame(line: string): Buffer {
  const body = Buffer.from(`${line}\n`);
  const header = Buffer.from([1, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(body.length, 4);
  return Buffer.concat([header, body]);
}

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "logs-"));
  engine = createHttpServer((request, response) => {
    const path = request.url ?? "";
    const container = /^\/containers\/([^/]+)\/logs/.exec(path)?.[1] ?? "";
    if (path.includes("follow=1")) {
      response.flushHeaders();
      followed.push({ path, response });
      return;
    }
    for (const line of history[container] ?? []) response.write(frame(line));
    response.end();
  });
  const socket = join(folder, "docker.sock");
  await new Promise<void>((resolve) => engine.listen(socket, resolve));
  agent = await startAgent();
  server = await startServer({ authorized: agent.publicKey, socket });
  file = writeStackFile(folder, { up1: server.target, down1: { ...server.target, port: 1 } });
});

beforeEach(() => {
  followed = [];
});

afterAll(async () => {
  await Promise.all([server.close(), agent.close()]);
  engine.closeAllConnections();
  engine.close();
  rmSync(folder, { recursive: true });
});

function logs(...args: string[]) {
  return spawnCli(["logs", ...selecting(file), ...args], { SSH_AUTH_SOCK: agent.socket });
}

const both = `up1/kafka1 | one
up1/kafka2 | two
up1/kafka1 | three
up1/kafka2 | four
`;

test("lines of several services are merged by time", async () => {
  const { ended, printed } = logs("kafka1", "kafka2");
  expect(await ended).toBe(0);
  expect(printed.stdout).toBe(both);
}, 120_000);

test("--grep filters lines, and an unreachable server is reported without affecting the others", async () => {
  const { ended, printed } = logs("--grep", "^t", "--json", "kafka?", "bar*");
  expect(await ended).toBe(2);
  expect(
    printed.stdout
      .split("\n")
      .slice(0, -1)
      .map((line) => JSON.parse(line)),
  ).toEqual([
    {
      time: "2025-06-01T10:00:00.000000002Z",
      server: "up1",
      service: "kafka2",
      stream: "stdout",
      text: "two",
    },
    {
      time: "2025-06-01T10:00:00.000000003Z",
      server: "up1",
      service: "kafka1",
      stream: "stdout",
      text: "three",
    },
  ]);
  expect(printed.stderr).toMatch(/^down1\/bar.org5.example.com: \S+ cannot be reached.*\n$/);
}, 120_000);

test("--follow resumes after a disconnect and exits with 0 on Ctrl-C", async () => {
  const { child, ended, printed } = logs("-f", "kafka1");
  const opened = (count: number) =>
    vi.waitFor(() => expect(followed).toHaveLength(count), { timeout: 60_000 });
  const shows = (text: string) =>
    vi.waitFor(() => expect(printed.stdout).toContain(text), { timeout: 60_000 });
  await opened(1);
  expect(followed[0]?.path).toContain("since=1748772000.000000003");
  followed[0]?.response.write(frame("2025-06-01T10:00:00.000000003Z three"));
  followed[0]?.response.end(frame("2025-06-01T10:00:05.000000000Z five"));
  await opened(2);
  followed[1]?.response.write(frame("2025-06-01T10:00:06.000000000Z six"));
  await shows("six");
  child.kill("SIGINT");
  expect(await ended).toBe(0);
  expect(printed).toEqual({
    stdout: "up1/kafka1 | one\nup1/kafka1 | three\nup1/kafka1 | five\nup1/kafka1 | six\n",
    stderr: "up1/kafka1: the log stream closed (the container may have stopped); retrying\n",
  });
}, 120_000);

test("--follow exits with 0 when the output pipe is closed", async () => {
  const { child, ended, printed } = logs("-f", "kafka1");
  await vi.waitFor(() => expect(followed).toHaveLength(1), { timeout: 60_000 });
  child.stdout?.destroy();
  const talking = setInterval(
    () => followed[0]?.response.write(frame("2025-06-01T10:00:07.000000000Z more")),
    50,
  );
  expect(await ended).toBe(0);
  clearInterval(talking);
  expect(printed.stderr).toBe("");
}, 120_000);

test("--follow exits with 2 when the output cannot be written", async () => {
  const full = openSync("/dev/full", "w");
  const env = { SSH_AUTH_SOCK: agent.socket };
  const { ended, printed } = spawnCli(["logs", ...selecting(file), "-f", "kafka1"], env, "", full);
  closeSync(full);
  expect(await ended).toBe(2);
  expect(printed.stderr).toMatch(/^consortium: the output could not be written: ENOSPC.*\n$/);
}, 120_000);

test.each([
  { options: {}, range: { tail: 50 } },
  { options: { tail: 0 }, range: { tail: 0 } },
  { options: { grep: /x/ }, range: {} },
  { options: { since: new Date("2025-06-01T10:00:00Z") }, range: { since: "2025-06-01T10:00:00.000Z" } },
  { options: { grep: /x/, tail: 9 }, range: { tail: 9 } },
])("the options $options select the log range $range", ({ options, range }) => {
  expect(rangeOf(options)).toEqual(range);
});
