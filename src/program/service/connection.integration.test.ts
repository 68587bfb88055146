/** Tests that the Docker provider's OpenSSH and the built-in client log in the same way. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, relative } from "node:path";
import ssh2 from "ssh2";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { newKey, startServer, type TestServer } from "../../../test/support/runtime/ssh-server.js";
import { startSshAgent } from "../../../test/support/runtime/sshd.js";
import { type ProcessResult, run, tryRun } from "../../runtime/process.js";
import { dial } from "../../runtime/ssh/index.js";
import { resolveSshPathsFrom } from "../../runtime/ssh/local.js";
import type { SshTarget } from "../../runtime/ssh/target.js";
import { dockerSshOptions, refuseOldOpenSsh } from "./connection.js";

// An earlier test file in this process may have set it.
resolveSshPathsFrom(".");

const path = process.env.PATH ?? "";

const key = newKey();
let agent: Awaited<ReturnType<typeof startSshAgent>>;
let server: TestServer;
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

function file(name: string, text: string, mode = 0o600): string {
  writeFileSync(join(folder, name), text, { mode });
  return join(folder, name);
}

function useSsh(script: string): void {
  mkdirSync(join(folder, "bin"));
  file("bin/ssh", `#!/bin/sh\n${script}\n`, 0o755);
  vi.stubEnv("PATH", [join(folder, "bin"), path].join(delimiter));
}

/** Simulates `settings` in ~/.ssh/config. Changing HOME would not work, because OpenSSH finds it by user id. */
async function withSshConfig(...settings: string[]): Promise<void> {
  const config = file("config", `Host *\n${settings.map((line) => `  ${line}\n`).join("")}`);
  useSsh(`exec ${(await run(["sh", "-c", "command -v ssh"])).trim()} -F ${config} "$@"`);
}

/** Connects like the Docker client, which would run `docker system dial-stdio`. */
function asDocker(target: SshTarget, ...words: string[]): Promise<ProcessResult> {
  const login = ["-l", target.user, "-p", String(target.port), "--", target.host];
  return tryRun(["ssh", ...dockerSshOptions(target), ...words, ...login, "echo reached"]);
}

async function asStep(target: SshTarget): Promise<string> {
  const connection = await dial(target, { attempts: 1 });
  try {
    return (await connection.exec("echo reached")).stdout;
  } finally {
    await connection.close();
  }
}

async function expectLogin(target: SshTarget): Promise<void> {
  expect(await asDocker(target)).toMatchObject({ code: 0, stdout: "reached\n" });
  expect(await asStep(target)).toBe("reached\n");
}

async function expectHostKeyMismatch(target: SshTarget): Promise<void> {
  expect(await asDocker(target)).toMatchObject({
    code: 255,
    stdout: "",
    stderr: expect.stringContaining("Host key verification failed."),
  });
  await expect(asStep(target)).rejects.toMatchObject({ failure: "host-key" });
}

const otherKey = (target: SshTarget): SshTarget => ({ ...target, hostKey: newKey().public });

describe("the operator's ssh_config", () => {
  test("changes no setting of the Docker client's ssh", async () => {
    const plain = await asDocker(server.target, "-G");
    await withSshConfig("ForwardAgent yes", "VerifyHostKeyDNS yes", "RemoteForward 1234 localhost:80");
    expect((await tryRun(["ssh", "-G", "k1"])).stdout).toContain("forwardagent yes");
    expect(await asDocker(server.target, "-G")).toEqual(plain);
    expect(plain.stdout.match(/^identityfile .*/gm)).toEqual(["identityfile none"]);
  });

  describe("with an open session whose host key was not verified", () => {
    let master: ChildProcess;
    beforeEach(async () => {
      const socket = join(folder, "open");
      await withSshConfig(`ControlPath ${socket}`);
      const { user, host, port } = server.target;
      const blind = ["-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null"];
      master = spawn("ssh", ["-M", "-N", ...blind, "-p", String(port), `${user}@${host}`], {
        stdio: "ignore",
      });
      await vi.waitFor(() => expect(existsSync(socket)).toBe(true), 20_000);
    });
    afterEach(async () => {
      const exit = once(master, "exit");
      if (master.kill()) await exit;
    });

    test("bypasses neither the server's nor the jump host's pinned key", async () => {
      await expectHostKeyMismatch(otherKey(server.target));
      await expectHostKeyMismatch({ ...server.target, jump: otherKey(server.target) });
      await expectLogin({ ...server.target, jump: server.target });
    });
  });
});

test("both clients request the pinned key from a server with several host keys", async () => {
  const secondHostKey = ssh2.utils.generateKeyPairSync("rsa", { bits: 2048 });
  const { target, close } = await startServer({ authorized: key.public, secondHostKey });
  await expectLogin(target);
  await close();
});

describe("a key file", () => {
  beforeEach(() => void vi.stubEnv("SSH_AUTH_SOCK", ""));

  test.each([
    { form: "an absolute path with a space", written: (path: string) => path },
    { form: "a relative path", written: (path: string) => relative(".", path) },
    { form: "a variable", written: () => "${DEPLOY_KEY_FILE}" },
  ])("logs in to a server and its jump host without an agent, as $form", async ({ written }) => {
    vi.stubEnv("DEPLOY_KEY_FILE", file("my key", key.private));
    const target = { ...server.target, keyFile: written(join(folder, "my key")) };
    await expectLogin({ ...target, jump: target });
  });

  test("with a passphrase needs an agent that holds the key", async () => {
    const keyFile = file("key", key.private);
    await run(["ssh-keygen", "-q", "-p", "-a", "1", "-N", "passphrase", "-f", keyFile]);
    await expect(asStep({ ...server.target, keyFile })).rejects.toThrow(
      /has a passphrase\. Add it to an agent/,
    );
    vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
    await expectLogin({ ...server.target, keyFile });
  });

  test.each([
    { what: "is missing", keyFile: () => join(folder, "none"), message: /cannot be read .no such file/ },
    { what: "others can read", keyFile: () => file("key", key.private, 0o644), message: /Run: chmod 600 / },
    { what: "holds a public key", keyFile: () => file("key", key.public), message: /without \.pub/ },
    { what: "is not authorised", keyFile: () => file("key", newKey().private), message: /tried keyFile / },
    {
      what: "is an unset variable",
      keyFile: () => "${UNSET_KEY_FILE}",
      message: /UNSET_KEY_FILE, which is not set/,
    },
  ])("that $what fails in both clients, and the cause is named", async ({ keyFile, message }) => {
    const target = { ...server.target, keyFile: keyFile() };
    await expect(asStep(target)).rejects.toThrow(message);
    expect((await asDocker(target)).code).toBe(255);
  });

  test("is not quoted in the error if the variable holds the key itself", async () => {
    vi.stubEnv("DEPLOY_KEY", key.private);
    await expect(asStep({ ...server.target, keyFile: "${DEPLOY_KEY}" })).rejects.toThrow(
      /^\S+ keyFile \$\{DEPLOY_KEY\} needs a path in DEPLOY_KEY, not the key\. Write the key to a file with mode 0600$/,
    );
  });
});

describe("a proxy command", () => {
  /** A target that only the command can reach. The command has quotes, a backslash and a percent sign. */
  const proxied = (): SshTarget => ({
    ...server.target,
    host: "k1.invalid",
    proxyCommand: String.raw`node -e 'if (process.argv[1] !== "k1.invalid \\ 100%%") process.exit(9); const s = net.connect(%p, "127.0.0.1"); process.stdin.pipe(s).pipe(process.stdout); s.on("close", process.exit)' '%h \ 100%%'`,
  });

  test("connects to a server or a jump host", async () => {
    await expectLogin(proxied());
    await expectLogin({ ...server.target, jump: proxied() });
  });

  test("does not replace the pinned host key", () => expectHostKeyMismatch(otherKey(proxied())));

  test.each([
    {
      proxyCommand: "no-such-program %h",
      failure: "target",
      message: /status 127 .*no-such-program: not found/,
    },
    { proxyCommand: "sh -c 'echo 403 >&2; exit 1'", failure: "unreachable", message: /status 1 \(403\)/ },
  ])("that fails is reported with its output ($proxyCommand)", async ({ proxyCommand, failure, message }) => {
    const target = { ...server.target, proxyCommand };
    await expect(asStep(target)).rejects.toMatchObject({ failure, message: expect.stringMatching(message) });
    expect((await asDocker(target)).code).toBe(255);
  });
});

test.each([
  { user: "CORP\\ann", host: "2001:db8::11" },
  { user: "ops@corp.example", host: "10.0.1.11" },
  { user: "svc$", host: "my_host" },
])(
  "OpenSSH parses the user $user and the host $host of a server and its jump host",
  async ({ user, host }) => {
    // With -G, the jump host's ssh prints its configuration instead of connecting.
    const jump = { ...server.target, user, host: "2001:db8::1", port: 24 };
    const { stdout: outer } = await asDocker({ ...server.target, user, host, jump }, "-G");
    const proxy = /^proxycommand .*? through (.*)$/m.exec(outer)?.[1] ?? "";
    const requested = proxy.replaceAll(/%[%hp]/g, (token) => ({ "%h": host, "%p": "22" })[token] ?? "%");
    const { stdout } = await tryRun(["sh", "-c", `exec ${requested.replace("ssh ", "ssh -G ")}`]);
    expect(stdout.split("\n")).toEqual(
      expect.arrayContaining([`user ${user}`, "hostname 2001:db8::1", "port 24"]),
    );
  },
);

test("an OpenSSH client without KnownHostsCommand is rejected", async () => {
  await refuseOldOpenSsh();
  useSsh("echo 'command-line: line 0: Bad configuration option: knownhostscommand' >&2; exit 255");
  await expect(refuseOldOpenSsh()).rejects.toThrow("needs OpenSSH 8.5 or later");
});
