// @module-tag full
/**
 * Operates the Raft demo through a jump host with the constraints of macOS: no /proc, a changing host name and a long
 * TMPDIR. It is not a Mac. To include Apple's bash, put a build of bash 3.2 first on the PATH. The tests run in order.
 */

import { mkdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, test, vi } from "vitest";
import { execInHost } from "../../dev/lab/docker.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { containerOf, currentLab } from "../../dev/lab/lab.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import type { StateExport } from "../../src/state/export.js";
import { storedResources } from "../support/state/stored.js";
import { findLeftovers } from "./support/hosts.js";
import { balances, LabStack } from "./support/stack.js";

const lab = currentLab();
const servers = ["s1", "s2", "s3", "s4"];
const peer = "bar.org5.example.com";
let stack: LabStack;

const startedAt = () =>
  execInHost(containerOf(lab, "s4"), `docker inspect -f '{{.State.StartedAt}}' mac-${peer}`);

beforeAll(async () => {
  await labUp(lab, {
    names: ["bastion", ...servers],
    settings: Object.fromEntries(servers.map((name) => [name, { jump: "bastion" }])),
    disk: undefined,
    promise: undefined,
    logProgress: console.log,
  });
  // Longer than any socket path may be.
  const temporary = join(tmpdir(), "consortium-mac", "long-".repeat(20));
  await mkdir(temporary, { recursive: true });
  vi.stubEnv("TMPDIR", temporary);
  vi.stubEnv("NODE_OPTIONS", `--require ${checkoutPath("test/e2e/macos/darwin.cjs")}`);
  stack = await LabStack.create("mac", "Pulumi.dev.yaml");
  stack.addToPath(checkoutPath("test/e2e/macos"));
  await stack.configure();
  return () => vi.unstubAllEnvs();
});

test("up creates a network that commits a transaction, and a second up changes nothing", async () => {
  await stack.up();
  expect((await balances(stack, "write")).map(({ A }) => A)).toEqual([9, 9, 9]);
  await stack.up("--expect-no-changes");
});

// The fallback provider does not run OpenSSH.
test("OpenSSH reaches Docker with the options that the official provider gets", async () => {
  const state: StateExport = JSON.parse(
    (await stack.pulumi("stack", "export", "--stack", stack.name)).stdout,
  );
  const { host, sshOpts } = storedResources(state).find(({ name }) => name === "s4-docker")?.outputs ?? {};
  const options: string[] = JSON.parse(String(sshOpts));
  const env = { SSH_AUTH_SOCK: stack.agentSocket };
  expect(await run(["ssh", ...options, String(host), "docker ps"], { env })).toContain(peer);
});

test("service restart restarts a peer", async () => {
  const before = await startedAt();
  await stack.consortium("service", "restart", peer, "--yes");
  expect(await startedAt()).not.toBe(before);
});

test("an operation that runs an update recognises its own runner", async () => {
  await execInHost(containerOf(lab, "s4"), `docker rm -fv mac-${peer}; docker volume rm mac-${peer}-ledger`);
  await stack.consortium("recover", "node", peer, "--yes");
  expect((await balances(stack, "write")).map(({ A }) => A)).toEqual([8, 8, 8]);
});

test("destroy leaves nothing behind", async () => {
  await stack.destroy();
  expect(await findLeftovers(servers)).toEqual({ s1: "", s2: "", s3: "", s4: "" });
});
