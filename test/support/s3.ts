import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { ensureBackupTools } from "../../dev/tools/backup.js";
import { run } from "../../src/runtime/process.js";

/** A running S3 server with one bucket. */
export interface S3Server {
  /** The value for `backup.repository`. */
  readonly repository: string;
  readonly env: Readonly<Record<"AWS_ACCESS_KEY_ID" | "AWS_SECRET_ACCESS_KEY", string>>;
  /** The directory that holds the objects below `repository`. */
  readonly directory: string;
  /** The directory of restic. */
  readonly tools: string;
  /** SIGHUP clears the server's directory cache. */
  signal(name: "SIGSTOP" | "SIGCONT" | "SIGHUP"): boolean;
  /** Deletes all objects. */
  empty(): Promise<unknown>;
  close(): Promise<void>;
}

/** Starts rclone as an S3 server on a free port, and puts restic on this process's PATH. */
export async function startS3(address: string): Promise<S3Server> {
  const tools = await ensureBackupTools(() => {});
  process.env.PATH = `${tools}${delimiter}${process.env.PATH}`;
  const root = await mkdtemp(join(tmpdir(), "consortium-s3-"));
  await mkdir(join(root, "backups"));
  const env = { AWS_ACCESS_KEY_ID: "backup", AWS_SECRET_ACCESS_KEY: randomBytes(16).toString("hex") };
  const options = ["--addr", `${address}:0`, "--auth-key", Object.values(env).join(",")];
  const server = spawn("rclone", ["serve", "s3", root, ...options], { stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(server, "exit");
  const url = await new Promise<string>((resolve, reject) => {
    createInterface({ input: server.stderr }).on("line", (line) => {
      const [found] = /http:\/\/[\d.]+:\d+/.exec(line) ?? [];
      if (found) resolve(found);
    });
    exited.then(() => reject(new Error("rclone did not start")), reject);
  });
  return {
    repository: `s3:${url}/backups/network`,
    env,
    tools,
    directory: join(root, "backups", "network"),
    signal: (name) => server.kill(name),
    empty: () => run(["rclone", "delete", `:s3,provider=Rclone,env_auth,endpoint='${url}':backups`], { env }),
    async close() {
      server.kill("SIGKILL");
      await exited;
      await rm(root, { recursive: true });
    },
  };
}
