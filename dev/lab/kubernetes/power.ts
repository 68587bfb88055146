import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, open, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import { diskOf } from "./folder.js";

const scripts = checkoutPath("dev", "lab", "kubernetes", "machine");

/** Finds the top-level processes of a machine or the switch. Killing them also kills all of its other processes. */
export async function findMachineProcesses(name: string): Promise<number[]> {
  const disk = diskOf(name);
  const pids = (await readdir("/proc")).filter((entry) => /^\d+$/.test(entry));
  const lines = await Promise.all(
    pids.map((pid) => readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "")),
  );
  const isOurs = (words: readonly string[]) =>
    words[0] === disk || (words.includes(disk) && words.some((word) => word.startsWith(scripts)));
  return pids.filter((_, index) => isOurs(lines[index]?.split("\0") ?? [])).map(Number);
}

/** Starts a machine or the switch, detached, in its own network namespace. Output is logged beside its disk. */
export async function start(
  script: "plug.sh" | "switch.sh",
  name: string,
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
): Promise<void> {
  await mkdir(diskOf(name), { recursive: true });
  const log = await open(`${diskOf(name)}.log`, "a", 0o600);
  const machine = spawn("unshare", ["--net", "bash", join(scripts, script), diskOf(name), ...args], {
    detached: true,
    stdio: ["ignore", log.fd, log.fd],
    // Do not pass the rest of the environment to this long-lived process: it may contain secrets.
    env: { PATH: process.env.PATH, ...environment },
  });
  await once(machine, "spawn");
  await log.close();
  machine.unref();
}

/** Kills all processes of a machine at once, simulating a power cut. Keeps its disk. */
export async function cutPower(name: string): Promise<void> {
  for (
    let pids = await findMachineProcesses(name);
    pids.length > 0;
    pids = await findMachineProcesses(name)
  ) {
    for (const pid of pids) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // The process has already exited.
      }
    }
    await sleep(50);
  }
}
