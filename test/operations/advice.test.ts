/** The advice for an update that has not ended, a server that has moved or never booted, and a paused container. */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { parse, stringify } from "yaml";
import * as labelled from "../../src/operations/inspect/labelled.js";
import { addressFindings } from "../../src/operations/inspect/ssh-addresses.js";
import { findRetainedOnServers } from "../../src/operations/servers/volumes.js";
import { resolveStack } from "../../src/operations/stack/locate.js";
import * as pulumi from "../../src/operations/stack/pulumi.js";
import { pendingHostKey } from "../../src/runtime/ssh/host-key.js";
import { storedAction, storedStatus } from "../support/state/stored.js";
import { FakeStack } from "./support/stack.js";
import { deploy, realStatus } from "./support/status.js";

const repair = "npx consortium recover update --stack dev";

/** Gives a stack a file backend with these locks. */
function useLocks({ folder }: FakeStack, ...locks: readonly { pid: number; hostname?: string }[]): void {
  const directory = join(folder, "locks/organization/consortium/dev");
  mkdirSync(directory, { recursive: true });
  for (const lock of locks)
    writeFileSync(
      join(directory, `${lock.pid}.json`),
      JSON.stringify({ username: "ann", hostname: hostname(), ...lock }),
    );
  vi.spyOn(pulumi, "fileBackend").mockResolvedValue(folder);
}

async function livePulumi({ folder }: FakeStack): Promise<number> {
  symlinkSync("/bin/cat", join(folder, "pulumi"));
  const child = spawn(join(folder, "pulumi"), { argv0: "cat" });
  onTestFinished(() => void child.kill());
  await once(child, "spawn");
  return Number(child.pid);
}

const exited = () => spawnSync("true").pid;

function interrupted(): FakeStack {
  const stack = new FakeStack();
  deploy(stack);
  stack.pendingOperations.push({ type: "updating" });
  vi.spyOn(labelled, "listLabelled").mockResolvedValue([]);
  return stack;
}

test("the lock of a live update is never released, even beside that of a killed one", async () => {
  const stack = interrupted();
  const pid = await livePulumi(stack);
  useLocks(stack, { pid: exited() }, { pid });
  expect(await realStatus(stack)).toMatchObject({ update: { state: "running" }, next: [] });
  await stack.expectRefusal("recover update", `is running (process ${pid} of ann@`);
});

test.each([
  { given: "its process has exited", locks: () => [{ pid: exited() }] },
  { given: "its lock is gone", locks: () => [] },
])("an update was killed if $given", async ({ locks }) => {
  const stack = interrupted();
  useLocks(stack, ...locks());
  expect(await realStatus(stack)).toMatchObject({ update: { state: "killed" }, next: [repair] });
  await stack.expectSuccess("recover update");
});

test.each([
  {
    given: "on another machine",
    arrange: (stack: FakeStack) => useLocks(stack, { pid: exited(), hostname: "ci" }),
  },
  { given: "with another backend", arrange: () => {} },
])("an update $given may still run, so only its operator releases the lock", async ({ arrange }) => {
  const stack = interrupted();
  arrange(stack);
  expect(await realStatus(stack)).toMatchObject({ update: { state: "unknown" }, next: [] });
  await stack.expectSuccess("recover update");
});

test("an update whose state changes is running, wherever it was started", async () => {
  const stack = interrupted();
  vi.spyOn(pulumi, "fileBackend").mockImplementation(async () => {
    stack.store(`step-${stack.resources.length}`, "pulumi:index:Stash", {});
    return undefined;
  });
  expect(await realStatus(stack)).toMatchObject({ update: { state: "running" }, next: [] });
  await stack.expectRefusal("recover update", "is running");
});

test("a destroy that has removed running containers from the state needs a repair", async () => {
  const stack = new FakeStack();
  deploy(stack);
  useLocks(stack);
  const subjects = async () => (await realStatus(stack)).findings.map(({ subject }) => subject);
  expect(await subjects()).not.toContain("state");
  stack.resources = stack.resources.filter(({ urn }) => !urn.endsWith("::dev-orderer1.example.com"));
  const { findings, next } = await realStatus(stack);
  expect(findings).toContainEqual({
    level: "bad",
    subject: "state",
    message: expect.stringContaining("the state lacks the containers of orderer1.example.com."),
  });
  expect(next).toEqual([repair]);
  useLocks(stack, { pid: await livePulumi(stack) });
  expect(await subjects()).not.toContain("state");
});

test("after a destroy that may have deleted keys, no command removes the running containers", async () => {
  const stack = interrupted();
  useLocks(stack);
  stack.resources = stack.resources.filter(({ urn }) => !/Preflight|orderer1/.test(urn));
  expect((await realStatus(stack)).next).toEqual([
    "CONSORTIUM_ACCEPT=dev:stale-state pulumi preview --stack dev",
  ]);
});

test("a machine of the program that does not answer may have a new address", () => {
  const machine = { name: "s1", id: "i-1", resource: "cloud:Vm::s1", addresses: {} };
  const status = storedStatus([storedAction("server:Machine", machine)]);
  const findings = (unreachable: Record<string, string>) =>
    addressFindings(new FakeStack().plan, status, { unreachable }, "dev").map(({ message }) => message);
  expect(findings({ s2: "timeout" })).toEqual([]);
  expect(findings({ s1: "timeout" })).toEqual([
    "if its machine has a new address, run pulumi refresh --target '**::cloud:Vm::s1' --stack dev, and then pulumi up --stack dev without --refresh",
  ]);
});

test("a purge does not wait for a machine that has never booted", async () => {
  const stack = new FakeStack();
  const { config } = parse(readFileSync(stack.file, "utf8"));
  config["consortium:servers"].p2.hostKey = pendingHostKey;
  writeFileSync(stack.file, stringify({ config }));
  const list = vi.spyOn(labelled, "listLabelled").mockResolvedValue([]);
  await findRetainedOnServers(await resolveStack({ stack: "dev", cwd: stack.folder }), {});
  const queried = list.mock.calls.flatMap(([, , servers]) => servers.map(({ name }) => name));
  expect([...new Set(queried)].sort()).toEqual(["o1", "o2", "o3", "p1"]);
});

test("a new SSH address needs an update without a refresh, also before a rebuild", async () => {
  const stack = new FakeStack();
  deploy(stack, (plan) => ({
    ...plan,
    servers: plan.servers.map((one) =>
      one.name === "p2" ? { ...one, ssh: { ...one.ssh, host: "old" } } : one,
    ),
  }));
  const remedy = "but the state has old. Run pulumi up without --refresh";
  const { findings, next } = await realStatus(stack);
  expect(findings).toContainEqual({ level: "warn", subject: "p2", message: expect.stringContaining(remedy) });
  expect(next).toEqual(["pulumi up --stack dev"]);
  await stack.expectRefusal("recover node peer0.org1.example.com --with-data", remedy);
});

test("a member whose process hangs is restarted, and one that refuses connections is not", async () => {
  const stack = new FakeStack();
  deploy(stack);
  stack.nodes.get("orderer0").faults = { serves: false, problem: "no response within 5 s", hangs: true };
  stack.nodes.get("orderer1").isBroken = true;
  const { next } = await realStatus(stack);
  expect(next).toEqual(["npx consortium service restart orderer0.example.com --stack dev"]);
});

test("a paused container is restarted, because a start skips it", async () => {
  const stack = new FakeStack();
  deploy(stack);
  stack.nodes.get("orderer0").status = "paused";
  const { next, services } = await realStatus(stack);
  expect(next).toEqual(["npx consortium service restart orderer0.example.com --stack dev"]);
  expect(services).toContainEqual(expect.objectContaining({ message: "its container is paused" }));
  await stack.expectSuccess("service restart orderer0.example.com");
  expect((await realStatus(stack)).next).toEqual([]);
});
