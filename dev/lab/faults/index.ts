import { inParallel } from "../../../src/runtime/in-parallel.js";
import { presentHosts } from "../hosts.js";
import type { Lab } from "../lab.js";
import { clock } from "./clock.js";
import { diskFull } from "./disk-full.js";
import { engineStop } from "./engine-stop.js";
import type { Fault, FaultOptions } from "./fault.js";
import { hostKey } from "./host-key.js";
import { kill } from "./kill.js";
import { networkCut } from "./network-cut.js";
import { newAddress } from "./new-address.js";
import { powerCut, reboot, stop } from "./power.js";
import { slowLink } from "./slow-link.js";

/** All faults. `stop` comes first, because healing the others requires a running host. */
export const faults: readonly Fault[] = [
  stop,
  reboot,
  powerCut,
  networkCut,
  newAddress,
  slowLink,
  diskFull,
  hostKey,
  clock,
  engineStop,
  kill,
];

/** Injects a fault into the named hosts, or into all. Rejects unknown names before changing anything. */
export async function injectFault(
  lab: Lab,
  name: string,
  hosts: readonly string[],
  options: FaultOptions,
): Promise<readonly string[]> {
  const fault = faults.find((candidate) => candidate.name === name);
  if (!fault)
    throw new Error(
      `unknown fault ${name}. Use one of: ${faults.map((known) => known.name).join(", ")}, heal`,
    );
  const chosen = await chooseHosts(lab, hosts);
  await fault.apply(lab, chosen, options);
  return chosen;
}

/** Reverts all faults on the named hosts, or on all. Idempotent. */
export async function healFaults(lab: Lab, hosts: readonly string[]): Promise<readonly string[]> {
  const chosen = await chooseHosts(lab, hosts);
  await inParallel(4, chosen, async (host) => {
    for (const fault of faults) await fault.heal?.(lab, host);
  });
  return chosen;
}

async function chooseHosts(lab: Lab, desired: readonly string[]): Promise<readonly string[]> {
  const present = (await presentHosts(lab)).map((host) => host.name);
  if (present.length === 0) throw new Error("the lab has no hosts. Run: npm run lab -- up --hosts 4");
  const unknown = desired.find((name) => !present.includes(name));
  if (unknown !== undefined)
    throw new Error(`the lab has no host ${unknown}. Existing hosts: ${present.join(", ")}`);
  return desired.length === 0 ? present : desired;
}
