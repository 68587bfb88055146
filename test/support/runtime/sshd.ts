import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { chmod, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { run } from "../../../src/runtime/process.js";
import { freePort } from "./ports.js";
import type { TestServer } from "./ssh-server.js";

/** Path of OpenSSH's server on Debian and most other systems. */
const sshd = "/usr/sbin/sshd";

/** Whether a real OpenSSH server can be started here. */
export const haveSshd: boolean = existsSync(sshd);

/** Returns the configuration of an OpenSSH server on loopback with default limits. */
export function sshdConfig(options: {
  readonly port: number;
  readonly hostKey: string;
  readonly authorized: string;
}): string {
  return [
    `Port ${options.port}`,
    "ListenAddress 127.0.0.1",
    `HostKey ${options.hostKey}`,
    `AuthorizedKeysFile ${options.authorized}`,
    "StrictModes no",
    "UsePAM no",
    "PasswordAuthentication no",
    "AllowStreamLocalForwarding yes",
    "Subsystem sftp internal-sftp",
    "LogLevel VERBOSE",
    "PidFile none",
    "",
  ].join("\n");
}

/** Starts a real OpenSSH server on loopback for the current user, with its default limits. */
export async function startSshd(options: {
  readonly authorized: string;
  /** Additional lines of sshd_config. */
  readonly settings?: readonly string[];
}): Promise<TestServer> {
  const directory = await mkdtemp(join(tmpdir(), "consortium-sshd-"));
  await chmod(directory, 0o700);
  const hostKey = join(directory, "host");
  await promisify(execFile)("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", hostKey]);
  await writeFile(join(directory, "authorized"), `${options.authorized}\n`, { mode: 0o600 });
  const port = await freePort();
  await writeFile(
    join(directory, "config"),
    [
      sshdConfig({ port, hostKey, authorized: join(directory, "authorized") }),
      ...(options.settings ?? []),
      // The user's shell start-up files can take seconds under load, and would run before every command.
      `SetEnv HOME=${directory}`,
      "",
    ].join("\n"),
  );
  if (userInfo().uid === 0) await mkdir("/run/sshd", { recursive: true });
  const child = spawn(sshd, ["-D", "-e", "-f", join(directory, "config")], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  let log = "";
  child.stderr.on("data", (chunk: Buffer) => {
    log += chunk.toString();
  });
  for (let tries = 0; !(await acceptsConnections(port)); tries += 1) {
    if (tries > 100 || child.exitCode !== null) throw new Error(`sshd did not start:\n${log}`);
    await sleep(100);
  }
  const breakConnections = () => {
    const { stdout } = spawnSync("pgrep", ["-P", String(child.pid)], { encoding: "utf8" });
    for (const pid of stdout.split("\n").filter(Boolean)) signal(Number(pid));
  };
  return {
    target: {
      host: "127.0.0.1",
      port,
      user: userInfo().username,
      hostKey: (await readFile(`${hostKey}.pub`, "utf8")).trim(),
    },
    logins: () => log.match(/^Accepted publickey/gm)?.length ?? 0,
    breakConnections,
    async close() {
      breakConnections();
      child.kill();
      await rm(directory, { recursive: true, force: true });
    },
  };
}

function signal(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    // The process has already exited.
  }
}

/** Starts a real `ssh-agent` with these private keys. The OpenSSH client does not fully work with ssh2's agent. */
export async function startSshAgent(
  ...keys: readonly string[]
): Promise<{ readonly socket: string; close(): Promise<void> }> {
  const directory = await mkdtemp(join(tmpdir(), "consortium-ssh-agent-"));
  const socket = join(directory, "agent");
  const child = spawn("ssh-agent", ["-D", "-a", socket], { stdio: "ignore" });
  for (let tries = 0; !existsSync(socket); tries += 1) {
    if (tries > 200) throw new Error("ssh-agent did not start");
    await sleep(100);
  }
  const env = { SSH_AUTH_SOCK: socket };
  for (const key of keys) await run(["ssh-add", "-q", "-"], { env, stdin: key });
  return {
    socket,
    async close() {
      const exit = once(child, "exit");
      if (child.kill()) await exit;
      await rm(directory, { recursive: true, force: true });
    },
  };
}

function acceptsConnections(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("error", () => resolve(false));
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
  });
}
