import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { cache, cachePath } from "../../../src/cli/checkout.js";

const lockFile = cachePath("setup.lock");

/** Runs `work` under this checkout's set-up lock, waiting for it if necessary. */
export async function withSetupLock<T>(
  logProgress: (line: string) => void,
  work: () => Promise<T>,
): Promise<T> {
  await mkdir(cache, { recursive: true });
  let waiting = false;
  while (!(await tryLock())) {
    if (!waiting) logProgress("waiting for another set-up of this checkout to finish");
    waiting = true;
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
  try {
    return await work();
  } finally {
    await rm(lockFile, { force: true });
  }
}

async function tryLock(): Promise<boolean> {
  try {
    await writeFile(lockFile, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if (!hasCode(error, "EEXIST")) throw error;
    const pid = Number(await readFile(lockFile, "utf8").catch(() => ""));
    // Remove a stale lock that a killed set-up process left behind.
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
