import { readdir } from "node:fs/promises";
import { z } from "zod";
import { clusterFolder } from "./folder.js";
import { tryKubectl } from "./kubectl.js";
import { controlMachine, controlPlane, type Machine, node } from "./machines.js";
import { readSubnet } from "./network.js";
import { findMachineProcesses } from "./power.js";

/** The current state of a cluster machine. */
export interface MachineStatus {
  readonly name: string;
  readonly address: string;
  /** Failure domain of a node; the control plane has none. */
  readonly zone?: string;
  readonly state: "ready" | "not ready" | "off";
}

const nodeList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string() }),
      status: z.object({
        conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]),
      }),
    }),
  ),
});

/** Lists the existing machines, including stopped ones, with the control plane first. */
export async function listMachines(): Promise<Machine[]> {
  const subnet = await readSubnet();
  if (subnet === undefined) return [];
  const folders = await readdir(clusterFolder, { withFileTypes: true });
  const numbers = folders.flatMap((entry) => (entry.isDirectory() && /^n(\d+)$/.exec(entry.name)?.[1]) || []);
  const nodes = numbers.map(Number).sort((one, other) => one - other);
  const control = folders.some((entry) => entry.name === controlPlane) ? [controlMachine(subnet)] : [];
  return [...control, ...nodes.map((number) => node(subnet, number))];
}

/** Returns the state of every machine, or an empty list if there is no cluster. */
export async function status(): Promise<MachineStatus[]> {
  const machines = await listMachines();
  if (machines.length === 0) return [];
  const response = await tryKubectl(["get", "nodes", "--output=json", "--request-timeout=5s"]);
  const { items } = response.code === 0 ? nodeList.parse(JSON.parse(response.stdout)) : { items: [] };
  const ready = items
    .filter(({ status }) => status.conditions.some((one) => one.type === "Ready" && one.status === "True"))
    .map(({ metadata }) => metadata.name);
  if (response.code === 0) ready.push(controlPlane);
  return Promise.all(
    machines.map(async ({ name, address, environment: { ZONE: zone } }) => ({
      name,
      address,
      ...(zone === undefined ? {} : { zone }),
      state:
        (await findMachineProcesses(name)).length === 0
          ? "off"
          : ready.includes(name)
            ? "ready"
            : "not ready",
    })),
  );
}
