import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import ssh2 from "ssh2";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { type ProcessResult, run, tryRun } from "../../src/runtime/process.js";
import { dial } from "../../src/runtime/ssh/index.js";
import type { SshTarget } from "../../src/runtime/ssh/target.js";
import { newKey, type RecordingServer, startServer } from "../../src/runtime/ssh/test-server.js";
import { startSshAgent } from "../../src/runtime/ssh/test-sshd.js";
import { dockerSshOptions } from "./connection.js";
import { harmfulSettings, refuseHarmfulSettings } from "./ssh-settings.js";

const wrapperDirectory = join(import.meta.dirname, "bin");
const path = process.env.PATH ?? "";

const key = newKey();
let agent: Awaited<ReturnType<typeof startSshAgent>>;
let server: RecordingServer;
let folder: string;
beforeAll(async () => {
  server = await startServer({ authorized: key.public });
  agent = await startSshAgent(key.private);
});
afterAll(async () => {
  await server.close();
  await agent.close();
});
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "ssh-"));
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

/**
 * Simulates `settings` in the operator's ~/.ssh/config with an `ssh` wrapper on the PATH. Changing HOME would not work,
 * because OpenSSH finds the home directory by user id.
 */
async function withSshConfig(...settings: string[]): Promise<void> {
  const config = join(folder, "config");
  writeFileSync(config, `Host *\n${settings.map((line) => `  ${line}\n`).join("")}`);
  const ssh = (await run(["sh", "-c", "command -v ssh"], { env: { PATH: path } })).trim();
  mkdirSync(join(folder, "bin"), { recursive: true });
  writeFileSync(join(folder, "bin/ssh"), `#!/bin/sh\nexec ${ssh} -F ${config} "$@"\n`, { mode: 0o755 });
  vi.stubEnv("PATH", [join(folder, "bin"), path].join(delimiter));
}

const useSshWrapper = () => vi.stubEnv("PATH", [wrapperDirectory, process.env.PATH].join(delimiter));

/** Connects like the Docker client, which would run `docker system dial-stdio`. */
function asDocker(target: SshTarget, ...words: string[]): Promise<ProcessResult> {
  const login = ["-l", target.user, "-p", String(target.port), "--", target.host];
  return tryRun(["ssh", ...dockerSshOptions(target), ...words, ...login, "echo reached"]);
}

const otherKey = (target: SshTarget): SshTarget => ({ ...target, hostKey: newKey().public });

describe("the operator's SSH settings", () => {
  test.each([
    { setting: "ControlPath /tmp/%C", found: /^controlpath \/tmp\/[0-9a-f]+$/ },
    { setting: "VerifyHostKeyDNS yes", found: /^verifyhostkeydns true$/ },
    { setting: "NoHostAuthenticationForLocalhost yes", found: /^nohostauthenticationforlocalhost yes$/ },
    { setting: "ForwardAgent yes", found: /^forwardagent yes$/ },
    { setting: "ForwardAgent /run/agent", found: /^forwardagent \/run\/agent$/ },
    { setting: "GSSAPIDelegateCredentials yes", found: /^gssapidelegatecredentials yes$/ },
    { setting: "ForwardX11 yes", found: /^forwardx11 yes$/ },
    { setting: "LocalForward 1234 localhost:80", found: /^localforward 1234 / },
    { setting: "RemoteForward 1234 localhost:80", found: /^remoteforward 1234 / },
    { setting: "DynamicForward 1080", found: /^dynamicforward 1080$/ },
    { setting: "Tunnel yes", found: /^tunnel point-to-point$/ },
    { setting: "PermitLocalCommand yes", found: /^permitlocalcommand yes$/ },
  ])("are detected, and the ssh wrapper disables them ($setting)", async ({ setting, found }) => {
    await withSshConfig(setting);
    expect(harmfulSettings((await asDocker(server.target, "-G")).stdout)).toEqual([
      expect.stringMatching(found),
    ]);
    useSshWrapper();
    expect(harmfulSettings((await asDocker(server.target, "-G")).stdout)).toEqual([]);
  });

  test("are accepted if they are distribution defaults", async () => {
    await withSshConfig(
      "SendEnv LANG LC_*",
      "HashKnownHosts yes",
      "GSSAPIAuthentication yes",
      "ForwardX11Trusted yes",
    );
    await expect(refuseHarmfulSettings([{ name: "k1", ssh: server.target }])).resolves.toBeUndefined();
  });

  test("are rejected before any login if they are unsafe, and the error lists each one once with a remedy", async () => {
    await withSshConfig("ForwardAgent yes", "ControlPath /tmp/%C");
    const logins = server.logins();
    const servers = [
      { name: "k1", ssh: server.target },
      { name: "k2", ssh: { ...server.target, user: "deploy" } },
    ];
    await expect(refuseHarmfulSettings(servers)).rejects.toThrow(
      [
        "These SSH settings (~/.ssh/config or /etc/ssh/ssh_config) would apply to Docker's connections:",
        "  controlpath: would reuse an open session without verifying the pinned host key (k1, k2)",
        "  forwardagent yes: would let the servers log in elsewhere with your keys (k1, k2)",
        "Put consortium's ssh wrapper first on the PATH. It ignores these settings for Docker's connections only:",
        `  export PATH="${wrapperDirectory}:$PATH"`,
      ].join("\n"),
    );
    useSshWrapper();
    await expect(refuseHarmfulSettings(servers)).resolves.toBeUndefined();
    expect(server.logins()).toBe(logins);
  });
});

describe("with the ssh wrapper first on the PATH", () => {
  test("the ssh agent is not forwarded to the server", async () => {
    await withSshConfig("ForwardAgent yes");
    expect(await asDocker(server.target)).toMatchObject({ code: 0, stdout: "reached\n" });
    expect(server.agentsOffered()).toBe(1);
    useSshWrapper();
    expect(await asDocker(server.target)).toMatchObject({ code: 0, stdout: "reached\n" });
    expect(server.agentsOffered()).toBe(1);
  });

  test("only the agent's keys are tried", async () => {
    await withSshConfig("IdentityFile ~/.ssh/other");
    useSshWrapper();
    expect((await asDocker(server.target, "-G")).stdout.match(/^identityfile .*/gm)).toEqual([
      "identityfile none",
    ]);
  });

  test("ssh commands that do not come from Docker still use the operator's settings", async () => {
    await withSshConfig("ForwardAgent yes", "User ann");
    useSshWrapper();
    const { stdout } = await tryRun(["ssh", "-G", "bastion"]);
    expect(stdout).toMatch(/^user ann$/m);
    expect(stdout).toMatch(/^forwardagent yes$/m);
  });

  test("the wrapper finds the real ssh even if another checkout's wrapper is also on the PATH", async () => {
    const other = join(folder, "other");
    mkdirSync(other);
    await run(["cp", join(wrapperDirectory, "ssh"), other]);
    vi.stubEnv("PATH", [wrapperDirectory, other, wrapperDirectory, other, path].join(delimiter));
    expect(await asDocker(server.target)).toMatchObject({ code: 0, stdout: "reached\n" });
  });

  test("a missing OpenSSH client is reported", async () => {
    const { code, stderr } = await tryRun([join(wrapperDirectory, "ssh"), "-V"], {
      env: { PATH: wrapperDirectory },
    });
    expect({ code, stderr }).toEqual({
      code: 127,
      stderr:
        "there is no OpenSSH client on the PATH. On Debian and Ubuntu: apt-get install openssh-client\n",
    });
  });
});

test("the Docker client and the built-in client request the pinned key from a server with several host keys", async () => {
  const secondHostKey = ssh2.utils.generateKeyPairSync("rsa", { bits: 2048 });
  const { target, close } = await startServer({ authorized: key.public, secondHostKey });
  useSshWrapper();
  expect(await asDocker(target)).toMatchObject({ code: 0, stdout: "reached\n" });
  const connection = await dial(target);
  await connection.close();
  await close();
});

test.each([
  { user: "CORP\\ann", host: "2001:db8::11" },
  { user: "ops@corp.example", host: "10.0.1.11" },
  { user: "svc$", host: "my_host" },
])(
  "OpenSSH correctly parses the user $user and the host $host, for both the server and the jump host",
  async ({ user, host }) => {
    // With -G, the jump host's ssh prints its configuration instead of connecting.
    const jump = { ...server.target, user, host: "2001:db8::1", port: 24 };
    const options = dockerSshOptions({ ...server.target, user, host, jump });
    const proxy =
      options.find((option) => option.startsWith("ProxyCommand="))?.split(" through ", 2)[1] ?? "";
    const requested = proxy.replaceAll("%%", "%").replaceAll("%h", host).replaceAll("%p", "22");
    const { stdout } = await tryRun(["sh", "-c", `exec ${requested.replace("ssh ", "ssh -v -G ")}`]);
    expect(stdout.split("\n")).toEqual(
      expect.arrayContaining([`user ${user}`, "hostname 2001:db8::1", "port 24"]),
    );
  },
);

describe("an open session whose host key was not verified", () => {
  let master: ChildProcess;
  beforeEach(async () => {
    const socket = join(folder, "open");
    await withSshConfig(`ControlPath ${socket}`);
    const { user, host, port } = server.target;
    const blind = ["-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null"];
    master = spawn("ssh", ["-M", "-N", ...blind, "-p", String(port), `${user}@${host}`], { stdio: "ignore" });
    await vi.waitFor(() => expect(existsSync(socket)).toBe(true), 20_000);
  });
  afterEach(async () => {
    const exit = once(master, "exit");
    if (master.kill()) await exit;
  });

  test("bypasses the pinned host key unless the ssh wrapper is used", async () => {
    const wrong = otherKey(server.target);
    expect(await asDocker(wrong)).toMatchObject({ code: 0, stdout: "reached\n" });
    useSshWrapper();
    const refused = await asDocker(wrong);
    expect(refused).toMatchObject({ code: 255, stdout: "" });
    expect(refused.stderr).toContain("Host key verification failed.");
  });

  test("never bypasses the jump host's pinned key, with or without the wrapper", async () => {
    const behind = { ...server.target, jump: otherKey(server.target) };
    // The login to the target server must not reuse the open session.
    const refused = await asDocker(behind, "-o", "ControlPath=none");
    expect(refused).toMatchObject({ code: 255, stdout: "" });
    expect(refused.stderr).toContain("Host key verification failed.");
    const valid = { ...server.target, jump: server.target };
    expect(await asDocker(valid, "-o", "ControlPath=none")).toMatchObject({ code: 0, stdout: "reached\n" });
  });
});
