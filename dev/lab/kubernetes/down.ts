import { rm } from "node:fs/promises";
import { tryRun } from "../../../src/runtime/process.js";
import { removeCgroups } from "../cgroups.js";
import { cluster, clusterFolder } from "./folder.js";
import { switchName } from "./network.js";
import { cutPower } from "./power.js";
import { listMachines } from "./status.js";

/** Removes the cluster and all its data. Idempotent. */
export async function down(logProgress: (line: string) => void): Promise<void> {
  const names = (await listMachines()).map(({ name }) => name);
  for (const name of [...names, switchName]) await cutPower(name);
  await removeCgroups(cluster, names);
  // Delete the network interface now. The kernel would also remove it, but only some time after the switch exits.
  await tryRun(["ip", "link", "delete", cluster.name]);
  await rm(clusterFolder, { recursive: true, force: true });
  if (names.length > 0) logProgress("Kubernetes cluster removed");
}
