import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SshPool } from "../../../src/runtime/ssh/pool.js";
import {
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../../test/support/runtime/ssh-server.js";
import { type EngineClient, serveAndConnect } from "../rpc/harness.js";
import {
  archiveSignature,
  assetSignature,
  isSecret,
  type Props,
  secret,
  signatureKey,
  unknown,
} from "../rpc/values.js";
import { commandPackage } from "./package.js";

const local = "command:local:Command";
const remote = "command:remote:Command";
const copy = "command:remote:CopyToRemote";

let work: string;
let agent: TestAgent;
let server: TestServer;
let pool: SshPool;
let pkg: ReturnType<typeof commandPackage>;
let engine: EngineClient;
let connection: Props;
beforeAll(async () => {
  work = mkdtempSync(join(tmpdir(), "consortium-command-"));
  agent = await startAgent();
  server = await startServer({ authorized: agent.publicKey });
  pool = new SshPool();
  pkg = commandPackage("1.2.1", pool);
  engine = await serveAndConnect(pkg);
  const { host, port, user, hostKey } = server.target;
  connection = { host, port, user, hostKey, agentSocketPath: agent.socket };
});
afterAll(async () => {
  engine.close();
  await pool.close();
  await server.close();
  await agent.close();
  rmSync(work, { recursive: true });
});

describe("local.Command", () => {
  test("runs with sh, in its directory, with its environment and standard input", async () => {
    const { outputs } = await engine.create(local, {
      create: "pwd; echo $COLOUR; cat; echo err >&2",
      dir: "/usr",
      environment: { COLOUR: "red" },
      stdin: "in\n",
    });
    expect(outputs.stdout).toBe("/usr\nred\nin");
    expect(outputs.stderr).toBe("err");
  });

  test("a custom interpreter receives the command as its last argument", async () => {
    const { outputs } = await engine.create(local, {
      create: "console.log(6*7)",
      interpreter: ["node", "-e"],
    });
    expect(outputs.stdout).toBe("42");
  });

  test("runs nothing without `create`", async () => {
    expect((await engine.create(local, { delete: "false" })).outputs).toEqual({
      delete: "false",
      stdout: "",
      stderr: "",
    });
  });

  test("a secret input stays secret and does not make standard output secret", async () => {
    const { outputs } = await engine.create(local, { create: "wc -c", stdin: secret("hunter2222") });
    expect(isSecret(outputs.stdin)).toBe(true);
    expect(String(outputs.stdout).trim()).toBe("10");
  });

  test("a failure reports the status, command and whole output, even if that has a secret", async () => {
    const create =
      "i=0; while [ $i -lt 30 ]; do i=$((i+1)); echo line $i; done; read x; echo got $x >&2; exit 3";
    const error = await engine
      .create(local, { create, stdin: secret("hunter2222\n") })
      .catch((e: { message: string }) => e);
    if (!("message" in error)) throw new Error("it did not fail");
    expect(error.message).toMatch(/^exit status 3: running "i=0; while/);
    expect(error.message).toMatch(/:\ngot hunter2222\nline 1\n.*\nline 30$/s);
  });

  test("the error names a missing interpreter", async () => {
    await expect(engine.create(local, { create: "x", interpreter: ["/nonexistent/sh"] })).rejects.toEqual({
      message: "/nonexistent/sh could not be started (ENOENT)",
    });
  });

  test("an update runs `update`, or `create` if `update` is unset, with the previous output in its environment", async () => {
    const before = { create: "echo one" };
    const old = (await engine.create(local, before)).outputs;
    const updated = await engine.update(local, "id", before, old, {
      create: "echo one",
      update: "echo was $PULUMI_COMMAND_STDOUT",
    });
    expect(updated.stdout).toBe("was one");
    expect((await engine.update(local, "id", before, old, { create: "echo two" })).stdout).toBe("two");
    const without = { create: "echo ${PULUMI_COMMAND_STDOUT-unset}", addPreviousOutputInEnv: false };
    expect((await engine.update(local, "id", before, old, without)).stdout).toBe("unset");
  });

  test("deleting the resource runs the `delete` command", async () => {
    const file = join(work, "deleted");
    await engine.remove(local, "id", { delete: `touch ${file}` }, {});
    expect(existsSync(file)).toBe(true);
  });

  test("cancellation terminates the command and its children", async () => {
    const other = await serveAndConnect(pkg);
    const file = join(work, "started");
    const running = other.create(local, { create: `touch ${file}; sleep 63 & wait` });
    const failed = expect(running).rejects.toEqual({ message: "the command was cancelled" });
    while (!existsSync(file)) await sleep(20);
    await other.cancel();
    await failed;
    const { outputs } = await engine.create(local, {
      create: "ps -eo args | grep -c '^slee[p] 63$' || true",
    });
    expect(outputs.stdout).toBe("0");
    other.close();
  });
});

describe("command diff", () => {
  test.each([
    { change: { create: "b" }, changes: ["create"], replaces: [] },
    { change: { stdin: "b" }, changes: ["stdin"], replaces: [] },
    { change: { environment: { A: "b" } }, changes: ["environment"], replaces: [] },
    { change: { logging: "none" }, changes: ["logging"], replaces: [] },
    { change: { delete: "b" }, changes: ["delete"], replaces: [] },
    { change: { triggers: ["2"] }, changes: ["triggers"], replaces: ["triggers"] },
  ])(
    "the input change $change has the diff $changes and the replacement keys $replaces",
    async ({ change, changes, replaces }) => {
      const olds = { create: "a", stdin: "a", environment: { A: "a" }, triggers: ["1"] };
      expect(await engine.diff(local, olds, { ...olds, ...change })).toEqual({
        changes,
        replaces,
        deleteBeforeReplace: false,
      });
    },
  );

  test("both outputs are unknown in a preview", async () => {
    const { outputs } = await engine.create(local, { create: "a" }, "preview");
    expect(outputs).toEqual({ create: "a", stdout: unknown, stderr: unknown });
  });
});

describe("remote.Command", () => {
  test("runs on the server with standard input", async () => {
    const { outputs } = await engine.create(remote, {
      connection,
      create: "sh -s",
      stdin: "echo $((6*7)); echo e >&2",
    });
    expect(outputs.stdout).toBe("42");
    expect(outputs.stderr).toBe("e");
  });

  test("all commands share one login", async () => {
    await Promise.all([1, 2, 3].map((n) => engine.create(remote, { connection, create: `echo ${n}` })));
    expect(server.logins()).toBe(1);
  });

  test("a failure names the server", async () => {
    await expect(
      engine.create(remote, { connection, create: "cat; exit 4", stdin: secret("hunter2222") }),
    ).rejects.toEqual({
      message: `exit status 4: running "cat; exit 4":\nhunter2222\n(on ${server.target.user}@127.0.0.1:${server.target.port})`,
    });
  });

  test("environment variables are refused", async () => {
    const inputs = { connection, create: "true", environment: { COLOUR: "red" } };
    expect((await engine.check(remote, inputs)).failures[0]).toContain("environment is not supported");
  });

  test.each([
    { without: "a host key", given: { host: "h" }, message: /^connection\.hostKey is missing/ },
    {
      without: "a complete host key",
      given: { host: "h", hostKey: "ssh-ed25519" },
      message: /^connection\.hostKey is not a public key/,
    },
    {
      without: "the proxy's host key",
      given: {
        host: "h",
        hostKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl",
        proxy: { host: "j" },
      },
      message: /^connection\.proxy\.hostKey is missing/,
    },
  ])("a connection without $without is rejected", async ({ given, message }) => {
    expect((await engine.check(remote, { connection: given, create: "true" })).failures[0]).toMatch(message);
  });

  test("an unreachable server fails after `dialErrorLimit` attempts", async () => {
    const removed = { ...connection, port: 1, dialErrorLimit: 2 };
    await expect(engine.create(remote, { connection: removed, create: "true" })).rejects.toMatchObject({
      message: expect.stringMatching(/127\.0\.0\.1:1: cannot be reached \(ECONNREFUSED\).*\(tried 2 times\)/),
    });
  });
});

describe("CopyToRemote", () => {
  const asset = (fields: Props): Props => ({ [signatureKey]: assetSignature, ...fields });
  const archive = (path: string): Props => ({ [signatureKey]: archiveSignature, path });

  test("text and files are copied, and missing directories are created", async () => {
    const remotePath = join(work, "a/b/c");
    await engine.create(copy, { connection, source: asset({ text: "hello" }), remotePath });
    expect(readFileSync(remotePath, "utf8")).toBe("hello");
    writeFileSync(join(work, "file"), "from a file");
    await engine.create(copy, { connection, source: asset({ path: join(work, "file") }), remotePath });
    expect(readFileSync(remotePath, "utf8")).toBe("from a file");
  });

  test("a directory is copied into the remote path; with a trailing slash, only its contents are copied", async () => {
    const source = join(work, "tree");
    mkdirSync(join(source, "sub"), { recursive: true });
    writeFileSync(join(source, "sub/x"), "x");
    chmodSync(join(source, "sub/x"), 0o750);
    await engine.create(copy, { connection, source: archive(source), remotePath: join(work, "to") });
    expect(readFileSync(join(work, "to/tree/sub/x"), "utf8")).toBe("x");
    await engine.create(copy, { connection, source: archive(`${source}/`), remotePath: join(work, "into") });
    expect(readFileSync(join(work, "into/sub/x"), "utf8")).toBe("x");
  });

  test("an update copies again only if the source or the remote path changed", async () => {
    const remotePath = join(work, "again");
    const olds = { connection, source: asset({ text: "1", hash: "h1" }), remotePath };
    await engine.create(copy, olds);
    writeFileSync(remotePath, "changed by hand");
    await engine.update(copy, "id", olds, olds, {
      ...olds,
      connection: { ...connection, perDialTimeout: 3 },
    });
    expect(readFileSync(remotePath, "utf8")).toBe("changed by hand");
    await engine.update(copy, "id", olds, olds, { ...olds, source: asset({ text: "2", hash: "h2" }) });
    expect(readFileSync(remotePath, "utf8")).toBe("2");
  });
});
