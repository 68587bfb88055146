/**
 * The process that serves all providers for one Pulumi engine. A launcher (launcher.ts) starts the process with
 * a run directory. Each launcher requests a port by writing `<package>.<launcher pid>.want` to it, and reads
 * the port from `<launcher pid>.port`. Each request creates one provider instance with its own port.
 */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import { SshPool } from "../../src/runtime/ssh/pool.js";
import { commandPackage } from "./command/package.js";
import { dockerPackage } from "./docker/package.js";
import { simulatedDocker, simulatedVariable } from "./docker/simulated.js";
import { kubernetesPackage } from "./kubernetes/package.js";
import { randomPackage } from "./random/package.js";
import type { ProviderPackage } from "./rpc/kind.js";
import { type ServedProvider, serveProvider } from "./rpc/service.js";
import { tlsPackage } from "./tls/package.js";

/** SDK versions by package. The bundler inserts the value. */
declare const SDK_VERSIONS: Readonly<Record<string, string>>;

/** Interval for checking that the engine is still running. */
const watchMs = 500;

const [directory = "", engineProcess = ""] = process.argv.slice(2);
const pool = new SshPool();
const version = (name: string) => SDK_VERSIONS[name] ?? "0.0.0";
const command = commandPackage(version("command"), pool);
const docker = dockerPackage(version("docker"), pool);
const packages: Readonly<Record<string, ProviderPackage>> = {
  docker: process.env[simulatedVariable] ? simulatedDocker(docker) : docker,
  command,
  kubernetes: kubernetesPackage(version("kubernetes")),
  random: randomPackage(version("random")),
  tls: tlsPackage(version("tls")),
};
/** Served providers by launcher pid. */
const served = new Map<number, ServedProvider>();

// Ignore the SIGINT that the engine sends to all its descendants after a run. Its Cancel call stops the work.
process.on("SIGINT", () => {});
process.on("SIGTERM", () => void stop());
process.on("unhandledRejection", (error) => process.stderr.write(`${String(error)}\n`));

watch(directory, () => void serveRequests());
setInterval(() => {
  void serveRequests();
  if (!isAlive(Number(engineProcess))) void stop();
  // The engine terminates a launcher when it no longer needs that provider.
  for (const [launcher, provider] of served) {
    if (isAlive(launcher)) continue;
    served.delete(launcher);
    provider.close();
  }
}, watchMs);
await serveRequests();

/** Serves all pending requests in the run directory. Stops the process if the directory was deleted. */
async function serveRequests(): Promise<void> {
  if (!existsSync(directory)) return stop();
  for (const name of readdirSync(directory)) {
    const match = /^([a-z]+)\.(\d+)\.want$/.exec(name);
    if (match === null) continue;
    const [, packageName = "", launcher = ""] = match;
    const engine = take(join(directory, name));
    const pkg = packages[packageName];
    if (engine === undefined || pkg === undefined) continue;
    const provider = await serveProvider(pkg, engine.trim());
    served.set(Number(launcher), provider);
    const port = join(directory, `${launcher}.port`);
    writeFileSync(`${port}.new`, `${provider.port}\n`);
    renameSync(`${port}.new`, port);
  }
}

/** Reads and deletes a request. Returns undefined if a concurrent call has already taken it. */
function take(path: string): string | undefined {
  try {
    const text = readFileSync(path, "utf8");
    rmSync(path);
    return text;
  } catch {
    return undefined;
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

let stopping = false;
async function stop(): Promise<void> {
  if (stopping) return;
  stopping = true;
  // Cancel running operations, and give them time to stop their remote commands.
  for (const provider of served.values()) provider.close();
  setTimeout(() => process.exit(0), 3000).unref();
  await pool.close().catch(() => {});
  for (const pid of served.keys()) terminateLauncher(pid);
  rmSync(directory, { recursive: true, force: true });
  process.exit(0);
}

/** Terminates a launcher that outlived its engine, after checking that the pid still belongs to a launcher. */
function terminateLauncher(pid: number): void {
  try {
    if (readFileSync(`/proc/${pid}/cmdline`, "latin1").startsWith("sleep\0")) process.kill(pid);
  } catch {
    // The process has exited, or this system has no /proc.
  }
}
