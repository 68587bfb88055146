import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import {
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../../test/support/runtime/ssh-server.js";
import * as poll from "../../runtime/poll.js";
import * as scope from "../../runtime/scope.js";
import { pendingHostKey } from "../../runtime/ssh/host-key.js";
import { dial } from "../../runtime/ssh/index.js";
import { resolveSshPathsFrom } from "../../runtime/ssh/local.js";
import { firstBoot } from "./machine.js";

let agent: TestAgent;
let machine: TestServer;
let bastion: TestServer;

beforeAll(async () => {
  // A file that ran earlier in this worker may have set a directory that no longer exists.
  resolveSshPathsFrom(".");
  agent = await startAgent();
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  machine = await startServer({ authorized: agent.publicKey });
  bastion = await startServer({ authorized: agent.publicKey });
});

afterAll(async () => {
  vi.unstubAllEnvs();
  await Promise.all([agent, machine, bastion].map((one) => one.close()));
});

const specOf = (ssh: object) => ({
  name: "s1",
  id: "i-1",
  resource: "cloud:Vm::s1",
  addresses: {},
  ssh: { ...machine.target, hostKey: undefined, ...ssh },
});
const presented = () => machine.target.hostKey.split(" ").slice(0, 2).join(" ");
const relay = `node -e "const s = require('net').connect(%p, '%h'); process.stdin.pipe(s).pipe(process.stdout)"`;

test.each([
  { route: "directly", ssh: () => ({}) },
  { route: "through a jump host", ssh: () => ({ jump: bastion.target }) },
  { route: "through a proxy command", ssh: () => ({ proxyCommand: relay }) },
])("the first boot pins the host key $route", async ({ ssh }) => {
  expect(await firstBoot.run(specOf(ssh()), {})).toEqual({ id: "i-1", hostKey: presented() });
});

test.each([
  { id: "i-1", isKept: true },
  { id: "i-0", isKept: false },
])("the key that was pinned for $id stays pinned for i-1: $isKept", async ({ id, isKept }) => {
  const { hostKey } = await firstBoot.run(specOf({}), {}, { id, hostKey: "earlier" });
  expect(hostKey).toBe(isKept ? "earlier" : presented());
});

test("a missing key file fails without waiting for the machine", async () => {
  await expect(firstBoot.run(specOf({ keyFile: "/nonexistent" }), {})).rejects.toThrow("cannot be read");
});

test("a machine that never boots is named with the commands that replace it or do without it", async () => {
  const timeout = vi.spyOn(poll, "pollUntil").mockRejectedValue(new poll.TimeoutError("timed out"));
  onTestFinished(() => timeout.mockRestore());
  await expect(firstBoot.run(specOf({}), {})).rejects.toThrow(
    /^timed out\n.*pulumi up --replace '\*\*::cloud:Vm::s1'.*remove s1 and its services/,
  );
});

test("a refresh says how to follow a machine that does not answer at its address", async () => {
  const warn = vi.spyOn(scope, "logWarning").mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  expect(await firstBoot.observe?.(specOf({}), {})).toEqual({});
  expect(warn).not.toHaveBeenCalled();
  const gone = await startServer({ authorized: agent.publicKey });
  await gone.close();
  expect(await firstBoot.observe?.(specOf({ port: gone.target.port }), {})).toEqual({});
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("and then pulumi up without --refresh"));
});

test("no connection is opened with the placeholder for a host key", async () => {
  const logins = bastion.logins();
  await expect(dial({ ...machine.target, hostKey: pendingHostKey, jump: bastion.target })).rejects.toThrow(
    "has not booted",
  );
  expect(bastion.logins()).toBe(logins);
});
