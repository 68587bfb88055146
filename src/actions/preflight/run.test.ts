import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { spec } from "../../../test/support/actions/preflight.js";
import { useLimits } from "../../../test/support/runtime/limits.js";
import {
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../../test/support/runtime/ssh-server.js";
import { haveSshd, startSshd } from "../../../test/support/runtime/sshd.js";
import { checks } from "./catalogue.js";
import { runPreflights } from "./run.js";

let agent: TestAgent;
let server: TestServer;
const before = process.env.SSH_AUTH_SOCK;

beforeAll(async () => {
  agent = await startAgent();
  server = await startServer({ authorized: agent.publicKey });
  process.env.SSH_AUTH_SOCK = agent.socket;
});

afterAll(async () => {
  if (before === undefined) delete process.env.SSH_AUTH_SOCK;
  else process.env.SSH_AUTH_SOCK = before;
  await server.close();
  await agent.close();
});

const specOf = (ssh: typeof server.target) => ({
  ...spec,
  server: { name: "k1", address: "10.0.1.21", ssh },
  dials: [],
});

const runPreflight = async (one: Parameters<typeof runPreflights>[0][number]) => ({
  rows: (await runPreflights([one])).flatMap(({ rows }) => rows),
});

test("all checks run on a reachable server, and each row is a documented check", async () => {
  const { rows } = await runPreflight(specOf(server.target));
  const names = rows.map(({ check }) => check);
  expect(names.filter((name) => !Object.hasOwn(checks, name))).toEqual([]);
  expect([...new Set(names)]).toEqual(
    expect.arrayContaining([
      "ssh",
      "system",
      "architecture",
      "cpus",
      "memory",
      "disk size",
      "clock",
      "claim",
    ]),
  );
  expect(rows[0]).toMatchObject({ check: "ssh", verdict: "pass" });
});

test("a host key mismatch yields a single failed row", async () => {
  const other = await startServer({ authorized: agent.publicKey });
  const { rows } = await runPreflight(specOf({ ...server.target, hostKey: other.target.hostKey }));
  await other.close();
  expect(rows.map(({ check, verdict, found }) => `${verdict} ${check}: ${found}`)).toEqual([
    "fail ssh: host key mismatch",
  ]);
});

test("each service port of another server is probed", async () => {
  const ports = [{ port: server.target.port }, { port: 1 }];
  const dials = [
    { name: "k2", address: "127.0.0.1", ports },
    // The kernel refuses to open a TCP connection to a multicast address, without sending anything.
    { name: "k3", address: "224.0.0.1", ports: [{ port: 9092 }] },
  ];
  const { rows } = await runPreflight({ ...specOf(server.target), dials });
  expect(rows.filter(({ check }) => check === "reach")).toMatchObject([
    { subject: "k3", verdict: "fail", found: "9092: Network is unreachable" },
  ]);
});

describe("a server that is reachable but does not finish in time", () => {
  useLimits({
    commandSeconds: 0.2,
    answerSeconds: 0.2,
    dockerSeconds: 0.2,
    killSeconds: 0.2,
    graceSeconds: 0.1,
  });

  test("is reported as slow, with the setting that allows more time", async () => {
    const stuck = await startServer({ authorized: agent.publicKey, fault: "stuck" });
    onTestFinished(() => stuck.close());
    expect((await runPreflight(specOf(stuck.target))).rows).toMatchObject([
      { found: "reachable, but too slow", remedy: expect.stringContaining("CONSORTIUM_TIMEOUT_FACTOR=3") },
    ]);
  });
});

test.skipIf(!haveSshd).each([
  {
    setting: `ForceCommand echo 'Please login as the user "ubuntu" rather than the user "root".'; exit 142`,
    failed: "ssh",
    remedy: "set servers.k1.ssh.user to ubuntu, or ssh.user for all servers.",
  },
  {
    setting: 'ForceCommand echo Welcome; eval "$SSH_ORIGINAL_COMMAND"',
    failed: "login shell",
    remedy: "print it only in interactive shells",
  },
])("an sshd with $setting fails the check $failed", async ({ setting, failed, remedy }) => {
  const sshd = await startSshd({ authorized: agent.publicKey, settings: [setting] });
  onTestFinished(() => sshd.close());
  const { rows } = await runPreflight(specOf(sshd.target));
  expect(rows.filter(({ check }) => check === failed)).toMatchObject([
    { verdict: "fail", remedy: expect.stringContaining(remedy) },
  ]);
  expect(rows.filter(({ check, verdict }) => check === "clock" && verdict !== "pass")).toEqual([]);
});
