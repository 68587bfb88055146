/**
 * The host for the single-server benchmark. The preflight requires more CPUs than a small machine has, so the host
 * reports more than it has. This is fair, because lab hosts always share the CPUs, and 13 hosts report more in total.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { cachePath } from "../../src/runtime/checkout.js";
import { type Inventory, renderInventory } from "../lab/inventory.js";
import type { SimulatedCapacity } from "../lab/simulated-capacity.js";

/** The inventory file that stack-1.yaml refers to. */
const inventoryFile = cachePath("bench", "inventory.yaml");
/** The `trial` tier's totals for stack-1.yaml (4.25 CPUs, 5760 MiB), rounded up. */
const needs = { cpus: 5, memoryGiB: 6 } as const;

/**
 * Returns the capacity that the single host reports.
 * @throws Error if this machine has too little memory
 */
export function singleHostCapacity(machine: {
  readonly cpus: number;
  readonly memoryGiB: number;
}): SimulatedCapacity {
  if (machine.memoryGiB < needs.memoryGiB)
    throw new Error(
      `the single-server benchmark needs ${needs.memoryGiB} GiB of memory, but this machine has ${machine.memoryGiB} GiB. ` +
        "Skip that benchmark with --servers 4,13",
    );
  return { cpus: Math.max(machine.cpus, needs.cpus), memory: `${needs.memoryGiB}GiB`, disk: undefined };
}

/** Returns the lab's inventory, reduced to one server. @throws Error if that server is not in the inventory */
export function singleHostInventory(host: string, lab: Inventory): Inventory {
  const server = lab[host];
  if (!server) throw new Error(`lab host ${host} is not in the lab's inventory`);
  return { [host]: server };
}

/** Writes the single-server inventory. */
export async function writeSingleHostInventory(host: string, lab: Inventory): Promise<void> {
  await mkdir(dirname(inventoryFile), { recursive: true });
  await writeFile(inventoryFile, renderInventory(singleHostInventory(host, lab)));
}
