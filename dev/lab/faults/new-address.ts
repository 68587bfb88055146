import { docker } from "../docker.js";
import { presentHosts, waitReady, writeInventory } from "../hosts.js";
import { containerOf } from "../lab.js";
import { ensureNetwork } from "../network.js";
import { freeAddress } from "../plan.js";
import type { Fault } from "./fault.js";

/**
 * Restarts hosts with new addresses, one at a time, and rewrites the inventory. Disks and host keys are kept. A host
 * behind NAT keeps its private address.
 */
export const newAddress: Fault = {
  name: "new-address",
  summary: "restart hosts with new addresses and rewrite the inventory; data and host keys are kept",
  async apply(lab, hosts) {
    const subnet = await ensureNetwork(lab);
    for (const host of hosts) {
      const container = containerOf(lab, host);
      const address = freeAddress(subnet, await presentHosts(lab));
      await docker(["stop", container]);
      await docker(["network", "disconnect", lab.name, container]);
      await docker(["network", "connect", `--ip=${address}`, lab.name, container]);
      await docker(["start", container]);
      await waitReady(lab, host, 180);
      // Docker derives the MAC address from the public address, so ARP entries for the private address are now stale.
      for (const { name, running, settings } of await presentHosts(lab))
        if (running && settings.nat)
          await docker(["exec", containerOf(lab, name), "ip", "-n", "router", "neigh", "flush", "all"]);
    }
    await writeInventory(lab);
  },
};
