import { spawn } from "node:child_process";
import { openSync } from "node:fs";
import { access, mkdir, readFile, rm } from "node:fs/promises";
import { cachePath } from "../../src/runtime/checkout.js";
import { lastLines, run, tryRun } from "../../src/runtime/process.js";

const pidFile = cachePath("engine", "dockerd.pid");
const logFile = cachePath("engine", "dockerd.log");

/** Uses a running Docker engine, or starts the installed one: with systemd if available, otherwise directly. */
export async function ensureEngine(): Promise<{
  readonly outcome: "present" | "created";
  readonly detail: string;
}> {
  if (await engineResponds()) return { outcome: "present", detail: await engineVersion() };
  const systemd = await access("/run/systemd/system").then(
    () => true,
    () => false,
  );
  if (systemd) await run(["systemctl", "start", "docker"], { timeoutSeconds: 120 });
  else await startDockerd();
  await waitForEngine();
  return {
    outcome: "created",
    detail: `${await engineVersion()}${systemd ? "" : ", started by the set-up"}`,
  };
}

/** Checks whether a Docker engine responds to the locally configured CLI. */
async function engineResponds(): Promise<boolean> {
  const version = await tryRun(["docker", "version", "--format", "{{.Server.Version}}"], {
    timeoutSeconds: 20,
  });
  return version.code === 0;
}

async function startDockerd(): Promise<void> {
  await mkdir(cachePath("engine"), { recursive: true });
  // A stale PID file may name an unrelated process, and dockerd then refuses to start.
  if (!(await managedEnginePid())) await rm(pidFile, { force: true });
  const log = openSync(logFile, "a");
  const engine = spawn("dockerd", ["--pidfile", pidFile], { detached: true, stdio: ["ignore", log, log] });
  engine.on("error", () => undefined);
  engine.unref();
}

async function waitForEngine(): Promise<void> {
  const deadline = Date.now() + 60_000;
  while (!(await engineResponds())) {
    if (Date.now() > deadline) {
      const log = await readFile(logFile, "utf8").catch(() => "");
      throw new Error(`the Docker engine did not respond within 60 s; last log lines:\n${lastLines(log, 8)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 300));
  }
}

/**
 * Stops the engine if this checkout started it and no containers are running. Returns a status message.
 * An engine that was already running, or is managed by systemd, is not stopped.
 */
export async function stopEngine(): Promise<string> {
  const pid = await managedEnginePid();
  if (pid === undefined) return "the Docker engine was not started by this checkout and was not stopped";
  const running = await tryRun(["docker", "ps", "--format", "{{.Names}}"]);
  const names = running.stdout.split("\n").filter((name) => name !== "");
  if (names.length > 0) return `the Docker engine was not stopped, because it runs ${names.join(", ")}`;
  process.kill(pid, "SIGTERM");
  const deadline = Date.now() + 60_000;
  while ((await managedEnginePid()) !== undefined) {
    if (Date.now() > deadline) throw new Error(`the Docker engine (process ${pid}) did not exit within 60 s`);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  await rm(cachePath("engine"), { recursive: true, force: true });
  return "Docker engine stopped";
}

/** Returns the process id of the engine that this checkout started, if it is running. */
async function managedEnginePid(): Promise<number | undefined> {
  const text = await readFile(pidFile, "utf8").catch(() => "");
  const pid = Number(text.trim());
  if (!Number.isInteger(pid) || pid <= 1) return undefined;
  const command = await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");
  return command.includes(pidFile) ? pid : undefined;
}

async function engineVersion(): Promise<string> {
  return (await run(["docker", "version", "--format", "{{.Server.Version}}"])).trim();
}
