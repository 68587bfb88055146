/** The machines that the user's program has supplied for servers. */

import { z } from "zod";
import { quote } from "../runtime/ssh/quote.js";
import type { SshTarget } from "../runtime/ssh/target.js";
import { readActions } from "./read.js";
import type { State } from "./resources.js";

/** The input of the action that waits for a machine's first boot. */
export interface MachineSpec {
  /** The server's name. */
  readonly name: string;
  /** The cloud's ID of the machine. */
  readonly id: string;
  /** The end of the URN of the user's resource, without the stack and the project. */
  readonly resource: string;
  /** The addresses that the program has given. */
  readonly addresses: MachineAddresses;
  readonly ssh: Omit<SshTarget, "hostKey"> & { readonly hostKey?: string | undefined };
}

export interface MachineAddresses {
  readonly address?: string | undefined;
  readonly externalAddress?: string | undefined;
  readonly sshHost?: string | undefined;
}

/** The host key that is pinned for the machine with this ID. */
export interface PinnedMachine {
  readonly id: string;
  readonly hostKey: string;
}

/** Returns the name of the action that pins a server's machine. */
export const machineActionName = (server: string) => `${server}-machine`;

/** Returns the machines that have booted, by server. */
export function readMachines(state: State): ReadonlyMap<string, MachineSpec & PinnedMachine> {
  const schema = z.object({
    name: z.string(),
    id: z.string(),
    resource: z.string(),
    addresses: z.object({}),
  });
  const actions = readActions<MachineSpec, PinnedMachine>(state, "server:Machine", schema);
  return new Map(actions.map(({ spec, result }) => [spec.name, { ...spec, ...result }]));
}

/** Returns a URN as {@link MachineSpec.resource} stores it, so that renaming the stack does not change it. */
export const withinStack = (urn: string) => urn.split("::").slice(2).join("::");

/** Returns the argument of `--target` or `--replace` that selects the user's resource. */
export const machineTarget = ({ resource }: Pick<MachineSpec, "resource">) => quote(`**::${resource}`);

/** Says how an update learns an address that has changed outside Pulumi. @param options appended to each command */
export const newAddressRemedy = (machine: Pick<MachineSpec, "resource">, options = "") =>
  `if its machine has a new address, run pulumi refresh --target ${machineTarget(machine)}${options}, and then pulumi up${options} without --refresh`;
