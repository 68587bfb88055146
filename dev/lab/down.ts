import { rm } from "node:fs/promises";
import { stopAgent } from "./agent.js";
import { removeCgroups } from "./cgroups.js";
import { docker, tryDocker } from "./docker.js";
import { presentHosts, writeInventory } from "./hosts.js";
import { down as downCluster } from "./kubernetes/down.js";
import { containerOf, inventoryFile, knownHostsFile, type Lab, labLabel, volumeOf } from "./lab.js";
import { requireLabOwnership } from "./network.js";

/** Removes the named hosts and their disks. Other hosts and the network remain. */
export async function downHosts(
  lab: Lab,
  names: readonly string[],
  logProgress: (line: string) => void,
): Promise<void> {
  await requireLabOwnership(lab);
  const present = (await presentHosts(lab)).map((host) => host.name);
  const unknown = names.find((name) => !present.includes(name));
  if (unknown !== undefined)
    throw new Error(`the lab has no host ${unknown}. Existing hosts: ${present.join(", ") || "none"}`);
  for (const name of names) {
    await docker(["rm", "--force", containerOf(lab, name)]);
    await docker(["volume", "rm", "--force", volumeOf(lab, name)]);
    logProgress(`${name}  removed`);
  }
  await removeCgroups(lab, names);
  await writeInventory(lab);
}

/** Removes the lab's containers, volumes, network, Kubernetes cluster, inventory and agent. Idempotent. */
export async function down(lab: Lab, logProgress: (line: string) => void): Promise<void> {
  if ((await tryDocker(["version"], { timeoutSeconds: 20 })).code === 0) {
    await requireLabOwnership(lab);
    const hosts = (await presentHosts(lab)).map((host) => host.name);
    for (const kind of ["container", "volume", "network"] as const) {
      const found = await listLabResources(lab, kind);
      if (found.length === 0) continue;
      await docker([kind, "rm", ...(kind === "network" ? [] : ["--force"]), ...found]);
      logProgress(`${found.length} ${kind}${found.length === 1 ? "" : "s"} removed`);
    }
    await removeCgroups(lab, hosts);
  }
  await downCluster(logProgress);
  if (await stopAgent()) logProgress("ssh agent stopped");
  await rm(inventoryFile, { force: true });
  await rm(knownHostsFile, { force: true });
}

/** Removes the lab host images, and the base image that debootstrap created. */
export async function removeHostImages(logProgress: (line: string) => void): Promise<void> {
  const listing = await docker(["image", "ls", "--format={{.Repository}}:{{.Tag}}", "consortium-lab/*"]);
  const images = listing.split("\n").filter((line) => line !== "");
  if (images.length > 0) await docker(["image", "rm", ...images]);
  logProgress(`${images.length} host image${images.length === 1 ? "" : "s"} removed`);
}

async function listLabResources(lab: Lab, kind: "container" | "volume" | "network"): Promise<string[]> {
  const all = kind === "container" ? ["--all"] : [];
  const listing = await docker([kind, "ls", "--quiet", ...all, `--filter=label=${labLabel}=${lab.name}`]);
  return listing.split("\n").filter((line) => line !== "");
}
