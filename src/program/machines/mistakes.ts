/** What can be wrong with the machines that a program returns. Each mistake gives one finding. */

import * as pulumi from "@pulumi/pulumi";
import type { Finding } from "../../config/findings.js";
import type { Status } from "../../state/status.js";
import type { Machine, MachineRequest } from "./types.js";

/** Returns the way out of a refused replacement. */
export const replacementRemedy = (server: string) =>
  `Revert the change, or list the property in ignoreChanges. If the machine is lost, or you have switched it off to replace it, first run npx consortium recover server ${server}`;

export function mistake(server: string, message: string, remedy: string): Finding {
  return { path: `servers.${server}`, rule: "machine", severity: "error", message, remedy };
}

/** Compares the machines with the requests. @param guarded the resources that got a server's options */
export function declarationMistakes(
  requests: readonly MachineRequest[],
  machines: Readonly<Record<string, Machine>>,
  guarded: ReadonlyMap<pulumi.Resource, string>,
): Finding[] {
  const names = requests.map(({ name }) => name);
  const extra = Object.keys(machines)
    .filter((name) => !names.includes(name))
    .map((name) =>
      mistake(
        name,
        "the program returns a machine that was not requested",
        `return only ${names.join(", ") || "an empty object"}, or add this server to the stack file without a hostKey`,
      ),
    );
  const ofRequests = requests.flatMap(({ name, address }) => {
    const machine = machines[name];
    if (!machine)
      return mistake(name, "the program returns no machine for this server", "return one under this name");
    if (!machine.resource || machine.id === undefined || (machine.address ?? address) === undefined)
      return mistake(
        name,
        "its machine lacks `resource`, `id` or `address`",
        "return { resource, id, address }",
      );
    const twin = names.find((other) => machines[other]?.resource === machine.resource);
    if (twin !== name)
      return mistake(name, `its machine is also that of ${twin}`, "create a machine for each server");
    if (guarded.get(machine.resource) !== name || !pulumi.CustomResource.isInstance(machine.resource))
      return mistake(
        name,
        "its machine's `resource` was not created with this server's `options`, so nothing would stop its replacement",
        "pass them to that custom resource, e.g. { ...server.options, ignoreChanges: [...] }",
      );
    return [...guarded.values()].filter((one) => one === name).length > 1
      ? mistake(name, "its `options` were passed to several resources", "pass them only to the machine")
      : [];
  });
  return [...extra, ...ofRequests];
}

/** Compares the machines' IDs with each other, and with those of the deployed servers. An unknown ID is undefined. */
export function identityMistakes(
  resolved: Readonly<Record<string, { readonly id: string | undefined }>>,
  previous: Pick<Status, "servers" | "machines">,
): Finding[] {
  const all = Object.entries(resolved);
  return all.flatMap(([name, { id }]) => {
    if (id === undefined) return [];
    const [twin] = all.find(([, other]) => other.id === id) ?? [];
    if (twin !== name)
      return mistake(name, `its machine ${id} is also that of ${twin}`, "return each machine's own ID");
    const deployed = previous.servers.includes(name) ? previous.machines.get(name)?.id : undefined;
    return deployed === undefined || deployed === id
      ? []
      : mistake(
          name,
          `its data is on machine ${deployed}, and would be lost, because the program now returns ${id}`,
          replacementRemedy(name),
        );
  });
}
