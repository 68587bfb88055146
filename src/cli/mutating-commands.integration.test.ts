import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { selecting, spawnCli } from "../../test/support/cli/cli.js";
import { FakeServers } from "../../test/support/cli/ensemble.js";
import type { TestAgent, TestServer } from "../../test/support/runtime/ssh-server.js";
import { startAgent, startServer } from "../../test/support/runtime/ssh-server.js";
import { journalWith } from "../../test/support/state/stored.js";
import { referenceStack } from "../../test/support/topology/stack.js";

/* Runs the CLI against fake servers over SSH. Their orderers and peers report no block height. */

let folder = "";
let file = "";
let servers: FakeServers;
let agent: TestAgent;
let listening: TestServer[];
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "mutating-commands-"));
  file = join(folder, "Pulumi.dev.yaml");
  servers = new FakeServers();
  agent = await startAgent();
  listening = [];
  const stack = referenceStack();
  for (const [name, server] of Object.entries(stack.servers ?? {})) {
    const started = await startServer({ authorized: agent.publicKey, fake: servers.connectionTo(name) });
    const { host, port, hostKey } = started.target;
    listening.push(started);
    Object.assign(server, { hostKey: hostKey.split(" ", 2).join(" "), ssh: { host, port, user: "root" } });
  }
  const config = Object.entries(stack).map(([key, value]) => [`consortium:${key}`, value]);
  writeFileSync(file, JSON.stringify({ config: Object.fromEntries(config) }));
});
afterEach(async () => {
  await Promise.all([agent, ...listening].map((one) => one.close()));
  rmSync(folder, { recursive: true });
});

function call([command = "", ...args]: readonly string[], stdout?: number) {
  return spawnCli(
    [...command.split(" "), ...selecting(file), ...args],
    { SSH_AUTH_SOCK: agent.socket },
    "",
    stdout,
  );
}

/** Runs a command with `--json`. Returns its exit status and the printed document. */
async function runJson(...args: string[]): Promise<{ readonly status: unknown; readonly document: unknown }> {
  const { ended, printed } = call([...args, "--json"]);
  const status = await ended;
  return { status, document: JSON.parse(printed.stdout) };
}

const ledgers = [
  "orderer0.example.com",
  "orderer1.example.com",
  "orderer2.example.com",
  "peer0.org1.example.com",
  "bar.org5.example.com",
  "foo27.org5.example.com",
];
const hibernated = journalWith("hibernate", "hibernated", {
  facts: { "peer0.org1.example.com": { mychannel: 8 } },
});

describe("--json prints one document when nothing is changed:", () => {
  afterEach(() => expect(servers.told).toEqual([]));

  test("without a state, hibernate on a hibernated network reports the recorded time and heights", async () => {
    servers.record = JSON.stringify(hibernated);
    for (const container of servers.containers.values()) container.status = "exited";
    expect(await runJson("network hibernate", "--yes")).toMatchObject({
      status: 0,
      document: {
        stack: "dev",
        since: "2026-01-02T00:00:00.000Z",
        heights: { "peer0.org1.example.com": { mychannel: 8 } },
        unread: ledgers.filter((name) => name !== "peer0.org1.example.com"),
        services: [],
        stopped: [],
      },
    });
  }, 120_000);

  const chaincode = "mycc-mychannel-bar.org5.example.com";

  test("stop changes nothing with --dry-run or if the service is already stopped", async () => {
    servers.containers.set("kafka1", { status: "exited" });
    expect(
      await Promise.all([
        runJson("service stop", chaincode, "--dry-run"),
        runJson("service stop", "kafka1", "--yes"),
      ]),
    ).toMatchObject([
      { status: 0, document: { services: [chaincode], stopped: [] } },
      { status: 0, document: { services: [], stopped: [] } },
    ]);
  }, 120_000);

  test("start changes nothing with --dry-run or if the service is already running", async () => {
    servers.containers.set("kafka1", { status: "exited" });
    expect(
      await Promise.all([
        runJson("service start", "kafka1", "--dry-run"),
        runJson("service start", chaincode),
      ]),
    ).toMatchObject([
      { status: 0, document: { stopped: ["kafka1"], started: [] } },
      { status: 0, document: { stopped: [], started: [] } },
    ]);
  }, 120_000);

  test("restart --dry-run restarts nothing", async () => {
    expect(await runJson("service restart", chaincode, "--dry-run")).toMatchObject({
      status: 0,
      document: { order: [{ service: chaincode }], restarted: [] },
    });
  }, 120_000);
});

describe("a mutating command runs to completion", () => {
  const chaincodes = [
    "stop mycc-mychannel-bar.org5.example.com",
    "stop mycc-mychannel-foo27.org5.example.com",
    "stop mycc-mychannel-peer0.org1.example.com",
  ];
  afterEach(() => {
    expect([...servers.told].sort()).toEqual(chaincodes);
    const [event, ...more] = readFileSync(join(folder, ".consortium/events.jsonl"), "utf8")
      .trim()
      .split("\n");
    expect([JSON.parse(event ?? ""), more]).toMatchObject([{ command: "service stop", result: "done" }, []]);
  });

  test.each(["stdout", "stderr"] as const)(
    "and exits with 0 if %s is closed",
    async (stream) => {
      const { child, ended } = call(["service stop", "role:chaincode", "--yes"]);
      child[stream]?.destroy();
      expect(await ended).toBe(0);
    },
    120_000,
  );

  test("and exits with 2 if its output cannot be written", async () => {
    const full = openSync("/dev/full", "w");
    const { ended, printed } = call(["service stop", "role:chaincode", "--yes"], full);
    closeSync(full);
    expect(await ended).toBe(2);
    expect(printed.stderr).toMatch(/\nconsortium: the output could not be written: ENOSPC.*\n$/);
  }, 120_000);
});
