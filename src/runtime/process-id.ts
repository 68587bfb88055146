import { readFileSync, readlinkSync } from "node:fs";

/**
 * Identifies this process as `BOOT_ID PID_NAMESPACE PID`, so that the same machine can later check whether it exited.
 * Returns undefined if the boot id or PID namespace is unavailable, because a PID alone could match on another machine.
 */
export function currentProcessId(): string | undefined {
  const location = bootAndPidNamespace();
  return location === undefined ? undefined : `${location} ${process.pid}`;
}

/** Checks whether a local process has exited. Returns false for a process on another machine. */
export function hasExited(known: string): boolean {
  const at = known.lastIndexOf(" ");
  if (known.slice(0, at) !== bootAndPidNamespace()) return false;
  try {
    process.kill(Number(known.slice(at + 1)), 0);
    return false;
  } catch (error) {
    // Only ESRCH means that the process has exited. EPERM means that it exists and belongs to another user.
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

function bootAndPidNamespace(): string | undefined {
  try {
    const boot = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
    return `${boot} ${readlinkSync("/proc/self/ns/pid")}`;
  } catch {
    return undefined;
  }
}
