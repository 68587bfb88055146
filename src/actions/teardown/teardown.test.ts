import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { startAgent, startServer } from "../../../test/support/runtime/ssh-server.js";
import type { TeardownSpec } from "../../state/deployment.js";
import { removeObjectsScript, teardown } from "./teardown.js";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "teardown-"));
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

const deleted: TeardownSpec = {
  stack: "prod",
  network: "3f9a",
  data: "delete",
  servers: [],
  images: { k1: ["kafka:1"], k2: ["other:1"] },
};
const calls = () => readFileSync(join(root, "calls"), "utf8").trim().split("\n");

function stubDocker(responses: string): void {
  writeFileSync(join(root, "docker"), `#!/bin/sh\necho "$*" >>${root}/calls\n${responses}\n`, {
    mode: 0o755,
  });
}

/** Runs the script of server k1 with the given Docker stub. */
function run(responses: string, spec = deleted) {
  stubDocker(responses);
  writeFileSync(join(root, "sleep"), "", { mode: 0o755 });
  const { status } = spawnSync("/bin/sh", ["-s"], {
    input: removeObjectsScript(spec, "k1"),
    env: { PATH: `${root}:/usr/bin:/bin` },
  });
  return { code: status, calls: calls() };
}

const filters = "--filter label=consortium.stack=prod --filter label=consortium.network=3f9a";
const deployed =
  'case "$1 $2" in "ps -aq") echo c1 c2 ;; "network ls") echo n1 ;; "volume ls") echo v1 ;; esac';
const workloads = [`ps -aq ${filters}`, "rm -f -v c1 c2", `network ls -q ${filters}`, "network rm n1"];

test("with data: delete, teardown kills all containers at once, and then removes the volumes and the server's images", () => {
  expect(run(deployed)).toEqual({
    code: 0,
    calls: [
      ...workloads,
      `volume ls -q ${filters}`,
      expect.stringMatching(/^volume inspect .* v1$/),
      "volume rm -f v1",
      "rmi kafka:1",
    ],
  });
});

test("with data: keep, teardown stops remaining containers gracefully, and touches no volume", () => {
  expect(run(deployed, { ...deleted, data: "keep" })).toEqual({
    code: 0,
    calls: [`ps -aq ${filters}`, "stop c1 c2", ...workloads],
  });
});

test("removal succeeds on a server with nothing left", () => {
  expect(run("").code).toBe(0);
});

test.each([
  { error: "Error: No such image: kafka:1", code: 0 },
  { error: "Error response from daemon: conflict: unable to remove repository reference", code: 0 },
  { error: "Error response from daemon: read-only file system", code: 1 },
])("if docker rmi prints $error, the script exits with $code", ({ error, code }) => {
  expect(run(`[ "$1" != rmi ] || { echo "${error}" >&2; exit 1; }`).code).toBe(code);
});

test("teardown fails before the volumes if a container cannot be removed in two attempts", () => {
  const attempt = workloads.slice(0, 2);
  expect(run(`${deployed}; [ "$1" != rm ]`)).toEqual({ code: 1, calls: [...attempt, ...attempt] });
});

test("teardown fails if Docker Engine does not respond", () => {
  expect(run("exit 1")).toMatchObject({ code: 1, calls: [`ps -aq ${filters}`] });
});

test("teardown fails if a volume cannot be removed", () => {
  expect(run('case "$1 $2" in "volume ls") echo v ;; "volume rm") exit 1 ;; esac').code).toBe(1);
});

test("teardown removes the volumes on former servers, and only warns about one that is gone", async () => {
  const agent = await startAgent();
  const server = await startServer({ authorized: agent.publicKey });
  // Reporting a container keeps the script that removes the stack's files away from this machine's /var/lib.
  stubDocker(
    'case "$1 $2" in "volume ls") echo old ;; "volume rm") echo "$4" ;; "ps --all") echo c1 ;; esac',
  );
  vi.stubEnv("PATH", `${root}:${process.env.PATH}`);
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(async () => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    await Promise.all([server.close(), agent.close()]);
  });
  const formerServers = [server.target.port, 1].map((port) => ({
    name: `port${port}`,
    address: "127.0.0.1",
    ssh: { ...server.target, port, user: "root" },
  }));
  const spec = {
    stack: "teardown-test",
    network: "3f9a",
    data: "delete",
    servers: [],
    formerServers,
  } as const;
  await teardown.run(spec, {});
  expect(calls()).toContain("volume rm -f old");
  expect(stderr.mock.calls.join()).toContain("warning: former server port1 was not cleaned up");
});
