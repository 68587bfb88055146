import * as command from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import type { Host, SshHost } from "../../src/runtime/host.js";
import { stepServer } from "../../src/steps/gates/member.js";
import type { TeardownSpec } from "../../src/steps/teardown/teardown.js";
import type { Plan } from "../../src/topology/model/plan.js";
import { specIn } from "../../src/topology/model/step-input.js";
import type { StoredResource } from "../../src/topology/model/stored-resource.js";
import type { NetworkIdentity } from "../network-identity.js";
import { hiddenInput, stepCommand, stepInput } from "../step.js";

export interface TeardownArgs {
  readonly plan: Plan;
  readonly network: NetworkIdentity;
  /** The stack's own registry, `host:port`. */
  readonly registry: string | undefined;
  /** The mirror whose CA the stack installs, `host[:port]`. */
  readonly mirror?: string | undefined;
  /** The resources in the Pulumi state before this run. */
  readonly previous: readonly StoredResource[];
}

/**
 * Creates a resource that does nothing until it is deleted. With `data: delete`, deleting it removes the retained
 * volumes and the stack's files from all servers that the stack has ever used. It must not depend on a server or a key, because running
 * `destroy --target-dependents` on that server or key would then delete all data. The resource is also created with
 * `data: keep`, so that changing `data` only updates an input.
 */
export function teardown(
  name: string,
  { plan, network, registry, mirror, previous }: TeardownArgs,
  opts: pulumi.CustomResourceOptions,
): command.local.Command {
  const former = formerServers(plan.servers, previous);
  return new command.local.Command(
    `${name}-teardown`,
    {
      delete: stepCommand("teardown"),
      ...stepInput(`${name}-teardown`, undefined, {
        spec: {
          step: "teardown",
          stack: network.stack,
          network: network.id,
          data: plan.data,
          servers: plan.servers.map(stepServer),
          registry,
          mirror,
          formerServers: former.length > 0 ? former : undefined,
        },
      }),
      logging: command.local.Logging.Stderr,
    },
    { ...opts, ...hiddenInput },
  );
}

/** Returns the servers in the previous teardown that the stack no longer uses. Only the teardown remembers them. */
export function formerServers(current: readonly SshHost[], previous: readonly StoredResource[]): Host[] {
  const [text = "{}"] = previous
    .filter(({ outputs }) => String(outputs.delete).endsWith(" teardown"))
    .flatMap(({ outputs }) => specIn(outputs) ?? []);
  const { servers = [], formerServers: earlier = [] }: Partial<TeardownSpec> = JSON.parse(text);
  return [...earlier, ...servers].filter(({ name }) => current.every((one) => one.name !== name));
}
