import { randomUUID } from "node:crypto";
import { link, mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { uptime } from "node:os";
import { cache, cachePath } from "../../src/runtime/checkout.js";

/** Runs `work` under one of this checkout's locks, waiting for it if necessary. The locks are not reentrant. */
export async function withLock<T>(
  name: "setup" | "images" | "openssh" | "subnet" | "host-image" | "apt" | "results" | `stack-${string}`,
  logProgress: (line: string) => void,
  work: () => Promise<T>,
): Promise<T> {
  const lockFile = cachePath(`${name}.lock`);
  await mkdir(cache, { recursive: true });
  let waiting = false;
  while (!(await tryLock(lockFile))) {
    if (!waiting) logProgress(`waiting for another process of this checkout to release ${lockFile}`);
    waiting = true;
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
  try {
    return await work();
  } finally {
    await rm(lockFile, { force: true });
  }
}

async function tryLock(lockFile: string): Promise<boolean> {
  // A link appears with its content, so a kill or a full disk leaves no empty lock.
  const own = `${lockFile}.${randomUUID()}`;
  try {
    await writeFile(own, String(process.pid));
    await link(own, lockFile);
    return true;
  } catch (error) {
    if (!hasCode(error, "EEXIST")) throw error;
    if (await isStale(lockFile).catch(() => false)) await rm(lockFile, { force: true });
    return false;
  } finally {
    await rm(own, { force: true });
  }
}

/** Checks whether a killed process has left the lock behind. After a reboot, its PID may belong to another process. */
async function isStale(lockFile: string): Promise<boolean> {
  const pid = Number(await readFile(lockFile, "utf8"));
  return !(pid > 0 && isAlive(pid)) || (await stat(lockFile)).mtimeMs < Date.now() - uptime() * 1000;
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return hasCode(error, "EPERM");
  }
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && "code" in error && error.code === code;
}
