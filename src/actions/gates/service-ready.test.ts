import { createServer, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { dockerRuntime } from "../../runtime/docker/runtime.js";
import type { Connection } from "../../runtime/ssh/index.js";
import type { ReadyCheck } from "../../topology/plan/model/service.js";
import { dataSyncCaughtUp } from "../../topology/wefe/plan/registration.js";
import { probeService } from "./probe-service.js";

let alive: Server;
let docker: Server;
/** The requests that Docker received, and the exit status of the container's health check. */
let requested: string[] = [];
let checkStatus = 1;
/** The result of a search in the last lines of the container's log. */
let log = "";
let state: {
  Status: string;
  Running: boolean;
  ExitCode: number;
  OOMKilled?: boolean;
  StartedAt?: string;
  Health?: { Status: string };
};
beforeAll(async () => {
  alive = createServer(({ url }, response) => {
    response.statusCode = url === "/service/alive" ? 200 : 404;
    response.end('{"code":0}');
  });
  docker = createServer(({ url = "", method }, response) => {
    requested.push(`${method} ${url}`);
    if (url.endsWith("/exec")) response.statusCode = 201;
    const Config = { Labels: null, Healthcheck: { Test: ["CMD", "check"] } };
    const reply = url.startsWith("/exec/")
      ? { Running: false, ExitCode: checkStatus }
      : { Id: "e1", State: state, RestartCount: 2, Config };
    response.end(JSON.stringify(reply));
  });
  await Promise.all(
    [alive, docker].map((server) => new Promise<void>((done) => server.listen(0, "127.0.0.1", done))),
  );
});
afterAll(() => {
  alive.close();
  docker.close();
});

const portOf = (server: Server) => (server.address() as AddressInfo).port;

/** A connection to this machine, with a stubbed Docker socket and commands. */
const connection: Pick<Connection, "connectTcp" | "connectUnix" | "exec"> = {
  connectTcp: (host, port) =>
    new Promise((resolve, reject) => {
      const socket = connect(port, host, () => resolve(socket));
      socket.once("error", reject);
    }),
  connectUnix: () => connection.connectTcp("127.0.0.1", portOf(docker)),
  exec: async (command, { stdin } = {}) => ({
    code: /dial (10.0.0.9 |127.0.0.1 50052)/.test(String(stdin)) ? 1 : 0,
    stdout:
      command === "docker exec stack-console ./console.sh getBlockNumber"
        ? "\n37\n\n"
        : /^docker logs --since .* --tail 1000 stack-console /.test(command)
          ? log
          : "no such command\n",
    stderr: String(stdin).includes("dial 10.0.0.9 ") ? "bash: connect: No route to host\n" : "",
  }),
};

const running = { Status: "running", Running: true, ExitCode: 0 };

async function missing(observed: typeof state, ...checks: ReadyCheck[]): Promise<string[]> {
  state = observed;
  const server = {
    name: "u1",
    address: "10.0.0.1",
    ssh: { host: "10.0.0.1", port: 22, user: "root", hostKey: "" },
  };
  const probe = await probeService(
    { name: "console", container: "stack-console", server, checks },
    dockerRuntime({ to: async () => connection as Connection }),
  );
  return probe.unmet.map(({ condition }) => condition);
}

const http = (path: string, matches?: string): ReadyCheck => ({
  kind: "http",
  host: "127.0.0.1",
  port: portOf(alive),
  path,
  ...(matches === undefined ? {} : { matches }),
});
const command = (name: string, matches: string): ReadyCheck => ({
  kind: "command",
  command: ["./console.sh", name],
  matches,
});

test("a running container without checks is ready", async () => {
  expect(await missing(running)).toEqual([]);
});

test.each([
  { seen: { ...running, Status: "exited", Running: false, ExitCode: 1 }, message: "its container is exited" },
  { seen: { ...running, Health: { Status: "starting" } }, message: "its health status is starting" },
  { seen: { ...running, Health: { Status: "unhealthy" } }, message: "its health status is unhealthy" },
])("no check is run while $message", async ({ seen, message }) => {
  expect(await missing(seen, http("/service/alive"))).toEqual([message]);
});

test("the gate runs a health check that Docker has not run yet, and uses its result", async () => {
  const starting = { ...running, Health: { Status: "starting" } };
  checkStatus = 0;
  requested = [];
  expect(await missing(starting, http("/service/alive"))).toEqual([]);
  expect(requested).toContain("POST /containers/stack-console/exec");
  expect(requested).toContain("POST /exec/e1/start");
  checkStatus = 1;
  expect(await missing(starting)).toEqual(["its health status is starting"]);
});

test("a container with a health check is ready when Docker reports it healthy", async () => {
  expect(await missing({ ...running, Health: { Status: "healthy" } }, http("/service/alive"))).toEqual([]);
});

test("an HTTP response must have status 200 and match the expression", async () => {
  expect(await missing(running, http("/service/alive", '"code":0'))).toEqual([]);
  expect(await missing(running, http("/other"))).toEqual(["/other returns 404"]);
  expect(await missing(running, http("/service/alive", '"code":1'))).toEqual([
    expect.stringMatching(/^\/service\/alive returns \{"code":0/),
  ]);
});

test("an OOM-killed container is reported as having reached its memory limit", async () => {
  const hungry = { ...running, OOMKilled: true };
  expect(await missing(hungry, http("/other"))).toEqual([
    "/other returns 404 (its memory limit was reached)",
  ]);
  expect(await missing({ ...hungry, Status: "restarting", Running: false })).toEqual([
    "its container is restarting (its memory limit was reached)",
  ]);
});

test("a command check passes if its output matches, regardless of the exit status", async () => {
  expect(await missing(running, command("getBlockNumber", "^\\d+$"))).toEqual([]);
  expect(await missing(running, command("getView", "^\\d+$"))).toEqual([
    "./console.sh getView: no such command",
  ]);
});

test("a closed port is reported with the reason", async () => {
  const [why] = await missing(running, { kind: "tcp", host: "127.0.0.1", port: 1 });
  expect(why).toMatch(/^port 1: .*ECONNREFUSED/);
});

test("a container that cannot reach its server is reported, e.g. after Docker was reinstalled", async () => {
  expect(await missing(running, { kind: "inside", host: "10.0.0.1", port: 3306 })).toEqual([]);
  expect(await missing(running, { kind: "inside", host: "10.0.0.9", port: 3306 })).toEqual([
    expect.stringMatching(
      /^its container cannot reach 10\.0\.0\.9:3306 \(bash: connect: No route to host\); restart Docker/,
    ),
  ]);
});

/** Log lines of WeFe 2.5's data-sync (DataSyncTask.java). */
const syncing = (block: number) =>
  `Start sync data with group id: 1, block : ${block}, current block number: 30 ....`;
const idle = (newest: string) =>
  `Start sync data with group id: 1, current block number is: ${newest}, less than start block number: 30, current thread sleep 500 ms.`;
const silent = "its log shows no progress yet; this check is skipped if there is none 120 s after its start";

test.each([
  { lines: [], upSeconds: 100, unmet: [silent] },
  { lines: [idle("null")], upSeconds: 100, unmet: [silent] },
  { lines: [], upSeconds: 121, unmet: [] },
  {
    lines: [syncing(8), syncing(9)],
    upSeconds: 900,
    unmet: ["it is catching up with the ledger, at height 9 of 30"],
  },
  { lines: [syncing(30)], upSeconds: 900, unmet: ["it is catching up with the ledger, at height 30 of 30"] },
  { lines: [syncing(29), idle("29")], upSeconds: 5, unmet: [] },
  { lines: [idle("29"), syncing(30)], upSeconds: 5, unmet: [] },
])(
  "a process has caught up once it was idle, or if its log format is unknown (case %#)",
  async ({ lines, upSeconds, unmet }) => {
    log = lines.join("\n");
    const StartedAt = new Date(Date.now() - upSeconds * 1000).toISOString();
    expect(await missing({ ...running, StartedAt }, dataSyncCaughtUp)).toEqual(unmet);
  },
);

test.each([
  { port: 50_052, logged: "not initialized", upSeconds: 5, unmet: 0 },
  { port: 50_052, logged: "", upSeconds: 5, unmet: 1 },
  { port: 50_052, logged: "", upSeconds: 200, unmet: 0 },
  { port: 80, logged: "not initialized", upSeconds: 200, unmet: 1 },
])(
  "only a closed port waits for a manual step: $port, $logged, after $upSeconds s",
  async ({ port, logged, upSeconds, unmet }) => {
    log = logged;
    const StartedAt = new Date(Date.now() - upSeconds * 1000).toISOString();
    const check = {
      kind: "manual-step",
      port,
      words: "not initialized",
      silentSeconds: 120,
      message: "waits",
    } as const;
    expect(await missing({ ...running, StartedAt, Health: { Status: "unhealthy" } }, check)).toHaveLength(
      unmet,
    );
  },
);
