import type * as command from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import { actionServer } from "../../src/actions/gates/member.js";
import { commandOnDelete } from "../../src/program/action.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import type { Host, SshHost } from "../../src/runtime/host.js";
import type { Status } from "../../src/state/status.js";
import type { ResolvedImage } from "../../src/topology/plan/images/catalogue.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";

export interface TeardownArgs {
  readonly plan: Plan;
  readonly network: NetworkIdentity;
  readonly images: readonly ResolvedImage[];
  /** The stack's own registry, `host:port`. */
  readonly registry: string | undefined;
  /** The mirror whose CA the stack installs, `host[:port]`. */
  readonly mirror?: string | undefined;
  /** The servers whose machines the user's program creates. */
  readonly machineNames?: readonly string[];
  /** The status before this run. */
  readonly previous: Status;
}

/**
 * Creates a resource that does nothing until it is deleted. With `data: delete`, deleting it removes the containers, the
 * volumes, the delivered images and the stack's files from all servers that the stack has ever used.
 * It must not depend on a server or a key, because running `destroy --target-dependents` on that server or key would then
 * delete all data. The resource is also created with `data: keep`, so that changing `data` only updates an input.
 */
export function teardown(
  name: string,
  { plan, network, images, registry, mirror, machineNames = [], previous }: TeardownArgs,
  opts: pulumi.CustomResourceOptions,
): command.local.Command {
  const former = formerServers(plan.servers, previous);
  return commandOnDelete(
    `${name}-teardown`,
    {
      action: "teardown",
      spec: {
        stack: network.stack,
        network: network.id,
        data: plan.data,
        servers: plan.servers.map(actionServer),
        machines: machineNames.length > 0 ? machineNames : undefined,
        registry,
        mirror,
        formerServers: former.length > 0 ? former : undefined,
        images:
          plan.data === "delete"
            ? deliveredImages([...plan.servers, ...former], images, previous)
            : undefined,
      },
    },
    opts,
  );
}

/** Returns the servers in the previous teardown that the stack no longer uses. Only the teardown remembers them. */
export function formerServers(current: readonly SshHost[], previous: Status): Host[] {
  const { servers = [], formerServers: earlier = [] } = previous.teardown ?? {};
  return [...earlier, ...servers].filter(({ name }) => current.every((one) => one.name !== name));
}

/**
 * Returns the references of the images that the stack delivers or has delivered, by server. An update deletes replaced
 * images last, and may fail before that. They stay listed afterwards, so that the next update has no change.
 */
export function deliveredImages(
  servers: readonly Pick<Host, "name">[],
  images: readonly Pick<ResolvedImage, "kind" | "reference" | "servers">[],
  previous: Status,
): Record<string, string[]> {
  const listed = new Map(Object.entries(previous.teardown?.images ?? {}));
  const stored = previous.images.filter(({ isKept }) => !isKept);
  const planned = images.filter(({ kind }) => kind !== "reference");
  const on = (server: string) => [
    ...(listed.get(server) ?? []),
    ...stored.filter(({ resource }) => resource.endsWith(`-on-${server}`)).map(({ name }) => name),
    ...planned.filter((image) => image.servers.includes(server)).map(({ reference }) => reference),
  ];
  return Object.fromEntries(servers.map(({ name }) => [name, [...new Set(on(name))].sort()]));
}
