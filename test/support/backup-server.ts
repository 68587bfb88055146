import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { ensureBackupTools } from "../../dev/tools/backup.js";
import { run } from "../../src/runtime/process.js";

/** A running S3 or SFTP server with one bucket or directory. */
export interface BackupServer {
  /** The value for `backup.repository`. */
  readonly repository: string;
  /** With the protocol `restic`, `repository` is append-only, and this is the value for `backup.prune`. */
  readonly prune: { readonly repository: string } | undefined;
  /** The credentials for S3. */
  readonly env: Readonly<Record<string, string>>;
  /** The credentials for SFTP. */
  readonly ssh?: Readonly<Record<"key" | "hostKey", string>>;
  /** The directory that holds the objects below `repository`. */
  readonly directory: string;
  /** The directory of restic. */
  readonly tools: string;
  /** SIGHUP clears the server's directory cache. */
  signal(name: "SIGSTOP" | "SIGCONT" | "SIGHUP"): boolean;
  /** Deletes all objects through the server, which would still report deleted files. S3 only. */
  empty(): Promise<unknown>;
  close(): Promise<void>;
}

/** Starts rclone as a server on a free port, and puts restic on this process's PATH. */
export async function startBackupServer(
  protocol: "s3" | "sftp" | "restic",
  address: string,
): Promise<BackupServer> {
  const tools = await ensureBackupTools(() => {});
  process.env.PATH = `${tools}${delimiter}${process.env.PATH}`;
  const root = await mkdtemp(join(tmpdir(), "consortium-backend-"));
  const directory = join(root, "backups", "network");
  await mkdir(directory, { recursive: true });
  const { options, ...credentials } = await {
    s3: s3Credentials,
    sftp: sftpCredentials,
    restic: () => ({ env: {}, options: ["--append-only"] }),
  }[protocol](root);
  const { server, exited, endpoint } = await serve(protocol, root, address, options);
  const unrestricted = protocol === "restic" ? await serve(protocol, root, "127.0.0.1", []) : undefined;
  const base = {
    s3: `s3:http://${endpoint}`,
    sftp: `sftp://backup@${endpoint}/`,
    restic: `rest:http://${endpoint}`,
  };
  return {
    repository: `${base[protocol]}/backups/network`,
    prune: unrestricted && { repository: `rest:http://${unrestricted.endpoint}/backups/network` },
    ...credentials,
    tools,
    directory,
    signal: (name) => server.kill(name),
    empty: () =>
      run(["rclone", "delete", `:s3,provider=Rclone,env_auth,endpoint='http://${endpoint}':backups`], {
        env: credentials.env,
      }),
    async close() {
      unrestricted?.server.kill("SIGKILL");
      server.kill("SIGKILL");
      await exited;
      await rm(root, { recursive: true });
    },
  };
}

function s3Credentials() {
  // Pulumi masks every occurrence of a secret, so the ID must not be a word in a message.
  const env = { AWS_ACCESS_KEY_ID: "LABKEY1", AWS_SECRET_ACCESS_KEY: randomBytes(16).toString("hex") };
  return { env, options: ["--auth-key", Object.values(env).join(",")] };
}

async function sftpCredentials(root: string) {
  const client = join(root, "client");
  const host = join(root, "host");
  for (const path of [client, host]) await run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", path]);
  const ssh = { key: await readFile(client, "utf8"), hostKey: await readFile(`${host}.pub`, "utf8") };
  return { env: {}, ssh, options: ["--authorized-keys", `${client}.pub`, "--key", host] };
}

async function serve(protocol: string, root: string, address: string, options: readonly string[]) {
  const server = spawn("rclone", ["serve", protocol, root, "--addr", `${address}:0`, ...options], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  const exited = once(server, "exit");
  const endpoint = await new Promise<string>((resolve, reject) => {
    createInterface({ input: server.stderr }).on("line", (line) => {
      const [found] = /\d+(\.\d+){3}:\d+/.exec(line) ?? [];
      if (found) resolve(found);
    });
    exited.then(() => reject(new Error("rclone did not start")), reject);
  });
  return { server, exited, endpoint };
}
