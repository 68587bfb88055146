import { rm } from "node:fs/promises";
import { attempt } from "../../hosts/process.js";
import { removeCgroups } from "../cgroups.js";
import { cluster, clusterFolder } from "./folder.js";
import { theSwitch } from "./network.js";
import { cutPower } from "./power.js";
import { machinesOf } from "./status.js";

/** Removes the cluster and all its data. Idempotent. */
export async function down(say: (line: string) => void): Promise<void> {
  const names = (await machinesOf()).map(({ name }) => name);
  for (const name of [...names, theSwitch]) await cutPower(name);
  await removeCgroups(cluster, names);
  // The kernel also removes the link, but only some time after the switch exits.
  await attempt(["ip", "link", "delete", cluster.name]);
  await rm(clusterFolder, { recursive: true, force: true });
  if (names.length > 0) say("Kubernetes cluster removed");
}
