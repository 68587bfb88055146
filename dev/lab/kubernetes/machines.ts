import { zoneOf } from "../names.js";
import { hostAddress } from "../subnet.js";

/** A planned cluster machine. */
export interface Machine {
  readonly name: string;
  readonly address: string;
  /** Environment of its init process; see machine/boot.sh. */
  readonly environment: Readonly<Record<string, string>>;
}

/** Name of the control plane machine. */
export const controlPlane = "control";

/** Plans the control plane machine on the cluster's /24. */
export function controlMachine(subnet: string): Machine {
  const address = hostAddress(subnet, 0);
  return { name: controlPlane, address, environment: { ROLE: "control", ADDRESS: address } };
}

/** Plans node `n1`, `n2` …. The number determines its address, pod range and zone. */
export function node(subnet: string, number: number): Machine {
  const name = `n${number}`;
  const address = hostAddress(subnet, number);
  return {
    name,
    address,
    environment: { ROLE: "node", ADDRESS: address, PODS: `10.244.${number}.0/24`, ZONE: zoneOf(name) },
  };
}

/** Parses the node count. @throws Error unless it is an integer from 1 to 20 */
export function nodeCount(text: string): number {
  const count = Number(text);
  if (!Number.isInteger(count) || count < 1 || count > 20)
    throw new Error(`--nodes ${text}: must be an integer from 1 to 20`);
  return count;
}
