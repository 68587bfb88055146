import { execFileSync } from "node:child_process";
import { readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";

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

/** Identifies the scope in which this process's PID is valid. Unlike a Mac's host name, it survives a change of network. */
export function pidScope(): string {
  return bootAndPidNamespace() ?? hostname();
}

let darwinBoot: string | undefined;

function bootAndPidNamespace(): string | undefined {
  try {
    if (process.platform === "darwin") {
      // macOS has no PID namespaces. The PATH of a cron job lacks /usr/sbin.
      const env = { PATH: `${process.env.PATH}:/usr/sbin` };
      darwinBoot ??= execFileSync("sysctl", ["-n", "kern.bootsessionuuid"], {
        env,
        encoding: "utf8",
        stdio: "pipe",
      }).trim();
      return darwinBoot ? `${darwinBoot} darwin` : undefined;
    }
    const boot = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
    return `${boot} ${readlinkSync("/proc/self/ns/pid")}`;
  } catch {
    return undefined;
  }
}
