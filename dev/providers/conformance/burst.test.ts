/** Tests concurrent logins from OpenSSH and from the plugins to an sshd with default limits. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { dockerHost, dockerSshOptions } from "../../../src/program/service/connection.js";
import { tryRun } from "../../../src/runtime/process.js";
import type { SshTarget } from "../../../src/runtime/ssh/target.js";
import { type MachineServer, startMachineServer } from "../../../test/e2e/support/sshd.js";
import { ensureAgent } from "../../lab/agent.js";
import { docker } from "../../lab/docker.js";
import { ensureIdentity } from "../../lab/identity.js";
import type { RunningPlugin } from "./binary.js";
import { kinds, preparePlugins, startPackage } from "./kinds.js";

const prefix = "consortium-lab-burst";
const type = "docker:index/volume:Volume";
const names = Array.from({ length: 40 }, (_, nth) => `${prefix}-${nth}`);
const inputs = (name: string) => ({ name, driver: "local" });

let work: string;
let server: MachineServer;

beforeAll(async () => {
  work = mkdtempSync(join(tmpdir(), "consortium-burst-"));
  server = await startMachineServer(work, await ensureIdentity());
});

afterAll(async () => {
  await server.close();
  rmSync(work, { recursive: true });
});

// The fallback providers do not run `ssh`, so without the official plugins no other test runs OpenSSH through dial.sh.
describe("ssh with the Docker client's options", () => {
  const login = async (target: SshTarget) => {
    const { socket } = await ensureAgent();
    const to = ["-p", String(target.port), `${target.user}@${target.host}`];
    return tryRun(["ssh", ...dockerSshOptions(target), ...to, "true"], { env: { SSH_AUTH_SOCK: socket } });
  };

  test("20 concurrent logins succeed and leave no open connection", async () => {
    const ended = await Promise.all(Array.from({ length: 20 }, () => login(server.target)));
    expect(ended.filter(({ code }) => code !== 0)).toEqual([]);
    await noneOpen();
  });

  test("a server with a different host key is rejected, and its connection is closed", async () => {
    // The lab's login key serves as the wrong host key.
    const { code, stderr } = await login({ ...server.target, hostKey: await ensureIdentity() });
    expect(stderr).toContain("Host key verification failed.");
    expect(code).toBe(255);
    await noneOpen();
    // This timeout is shorter than sshd's timeout for unauthenticated connections (LoginGraceTime, 120 s).
  }, 60_000);

  const noneOpen = () =>
    vi.waitFor(async () => expect(await server.connections()).toBe(0), { timeout: 15_000, interval: 500 });
});

describe.each(kinds)("%s plugins", (kind) => {
  let plugin: RunningPlugin;

  beforeAll(async () => {
    // Use OpenSSH's agent: the unit test agent is too slow for 40 concurrent logins.
    const { socket } = await ensureAgent();
    plugin = await startPackage(await preparePlugins(kind, work), "docker", {
      SSH_AUTH_SOCK: socket,
      TMPDIR: work,
    });
    await plugin.engine.configure({
      host: dockerHost(server.target),
      sshOpts: JSON.stringify(dockerSshOptions(server.target)),
    });
  });

  afterAll(() => plugin.close());

  test("40 volumes are created, read and removed concurrently without a failed login", async () => {
    const { engine } = plugin;
    const created = await Promise.all(
      names.map(async (name) => ({ name, ...(await engine.create(type, inputs(name))) })),
    );
    const found = await Promise.all(
      created.map(({ name, id, outputs }) => engine.read(type, id, inputs(name), outputs)),
    );
    expect(found.filter((one) => one === undefined)).toEqual([]);
    await Promise.all(created.map(({ name, id, outputs }) => engine.remove(type, id, inputs(name), outputs)));
    expect(await docker(["volume", "ls", "--quiet", "--filter", `name=${prefix}`])).toBe("");
  });
});
