import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { startAgent, startServer } from "../../runtime/ssh/test-server.js";
import { removeVolumesCommand, teardown } from "./teardown.js";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "teardown-"));
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

/** Runs the command with the given Docker stub, and records every call. */
function run(docker: string): { code: number | null; out: string; calls: string[] } {
  writeFileSync(join(root, "docker"), `#!/bin/sh\necho "$*" >>${root}/calls\n${docker}\n`, { mode: 0o755 });
  const { status, stdout } = spawnSync("/bin/sh", ["-c", removeVolumesCommand("prod", "3f9a", "root")], {
    encoding: "utf8",
    env: { PATH: `${root}:/usr/bin:/bin` },
  });
  const calls = join(root, "calls");
  return {
    code: status,
    out: stdout,
    calls: existsSync(calls) ? readFileSync(calls, "utf8").trim().split("\n") : [],
  };
}

const filters = "--filter label=consortium.stack=prod --filter label=consortium.network=3f9a";

test("teardown removes leftover containers and Docker networks before it removes the volumes", () => {
  const responses =
    'case "$1 $2" in "ps -aq") echo c1 ;; "network ls") echo n1 ;; "network rm") echo n1 ;; "volume ls") printf "prod-kafka1-data\\nprod-registry-data\\n" ;; "volume rm") echo "$4" ;; esac';
  expect(run(responses)).toEqual({
    code: 0,
    out: "prod-kafka1-data\nprod-registry-data\n",
    calls: [
      `ps -aq ${filters}`,
      "rm -f -v c1",
      `network ls -q ${filters}`,
      "network rm n1",
      `volume ls -q ${filters}`,
      expect.stringMatching(/^volume inspect .* prod-kafka1-data$/),
      "volume rm -f prod-kafka1-data",
      expect.stringMatching(/^volume inspect .* prod-registry-data$/),
      "volume rm -f prod-registry-data",
    ],
  });
});

test("removal succeeds on a server with nothing left", () => {
  expect(run("")).toMatchObject({ code: 0, out: "" });
});

test("teardown fails if Docker Engine does not respond", () => {
  expect(run("exit 1")).toMatchObject({ code: 1, calls: [`ps -aq ${filters}`] });
});

test("teardown fails if a volume cannot be removed", () => {
  expect(run('case "$1 $2" in "volume ls") echo v ;; "volume rm") exit 1 ;; esac').code).toBe(1);
});

test("a user other than root uses sudo for every call", () => {
  const command = removeVolumesCommand("prod", "3f9a", "deploy");
  expect(command.match(/docker (ps|rm|network|volume)/g)).toHaveLength(7);
  expect(command.match(/sudo -n docker (ps|rm|network|volume)/g)).toHaveLength(7);
  expect(command).toContain('sudo -n rm -rf "$at"');
});

test("no server is contacted when the data is retained", async () => {
  const server = {
    name: "k1",
    address: "192.0.2.1",
    ssh: { host: "192.0.2.1", port: 22, user: "root", hostKey: "none" },
  };
  const spec = { stack: "prod", network: "3f9a", data: "keep", servers: [server] } as const;
  expect(await teardown.run(spec, {})).toEqual({ kept: true });
});

test("teardown removes the volumes on former servers, and only warns about one that is gone", async () => {
  const agent = await startAgent();
  const server = await startServer({ authorized: agent.publicKey });
  // Reporting a container keeps the script that removes the stack's files away from this machine's /var/lib.
  run('case "$1 $2" in "volume ls") echo old ;; "volume rm") echo "$4" ;; "ps --all") echo c1 ;; esac');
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
  expect(await teardown.run(spec, {})).toEqual({ removed: ["old"] });
  expect(stderr.mock.calls.join()).toContain("warning: former server port1 was not cleaned up");
});
