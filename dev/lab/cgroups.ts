import { existsSync } from "node:fs";
import { readdir, rmdir } from "node:fs/promises";
import { join } from "node:path";
import { containerOf, type Lab } from "./lab.js";

export const cgroupVersion = (): 1 | 2 => (existsSync("/sys/fs/cgroup/cgroup.controllers") ? 2 : 1);

/**
 * Removes the cgroups that hosts left on this machine. With cgroup v1, hosts share this machine's hierarchies, and a
 * killed host leaves empty cgroups behind. Cgroups in use cannot be removed and are skipped.
 */
export async function removeCgroups(lab: Lab, hosts: readonly string[]): Promise<void> {
  // Version 2 has one tree for all controllers.
  for (const host of hosts) await removeTree(join("/sys/fs/cgroup", containerOf(lab, host)));
  const controllers = await readdir("/sys/fs/cgroup", { withFileTypes: true }).catch(() => []);
  for (const controller of controllers.filter((entry) => entry.isDirectory())) {
    for (const host of hosts)
      await removeTree(join("/sys/fs/cgroup", controller.name, containerOf(lab, host)));
  }
}

async function removeTree(folder: string): Promise<void> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  for (const entry of entries) if (entry.isDirectory()) await removeTree(join(folder, entry.name));
  await rmdir(folder).catch(() => undefined);
}
