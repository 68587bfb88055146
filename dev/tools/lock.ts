import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { cache, cachePath } from "../../src/cli/checkout.js";

/** Runs `work` under one of this checkout's locks, waiting for it if necessary. The locks are not reentrant. */
export async function withLock<T>(
  name: "setup" | "images" | "subnet" | "host-image" | "apt" | "results" | `stack-${string}`,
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
  try {
    await writeFile(lockFile, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if (!hasCode(error, "EEXIST")) throw error;
    const pid = Number(await readFile(lockFile, "utf8").catch(() => ""));
    // Remove a stale lock that a killed process left behind.
    if (Number.isInteger(pid) && pid > 0 && !isAlive(pid)) await rm(lockFile, { force: true });
    return false;
  }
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
