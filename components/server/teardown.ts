import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { stepServer } from "../../src/steps/gates/member.js";
import type { Plan } from "../../src/topology/model/plan.js";
import type { NetworkIdentity } from "../network-identity.js";
import { stepCommand } from "../step.js";

export interface TeardownArgs {
  readonly plan: Plan;
  readonly network: NetworkIdentity;
  /** The stack's own registry, `host:port`. */
  readonly registry: string | undefined;
  /** The mirror whose CA the stack installs, `host[:port]`. */
  readonly mirror?: string | undefined;
}

/**
 * Creates a resource that does nothing until it is deleted. With `data: delete`, deleting it removes the retained
 * volumes and the stack's files from all servers. It must not depend on a server or a key, because running
 * `destroy --target-dependents` on that server or key would then delete all data. The resource is also created with
 * `data: keep`, so that changing `data` only updates an input.
 */
export function teardown(
  name: string,
  { plan, network, registry, mirror }: TeardownArgs,
  opts: pulumi.CustomResourceOptions,
): command.local.Command {
  return new command.local.Command(
    `${name}-teardown`,
    {
      delete: stepCommand("teardown"),
      environment: {
        CONSORTIUM_STEP: pulumi.jsonStringify({
          step: "teardown",
          stack: network.stack,
          network: network.id,
          data: plan.data,
          servers: plan.servers.map(stepServer),
          registry,
          mirror,
        }),
      },
      addPreviousOutputInEnv: false,
      logging: command.local.Logging.Stderr,
    },
    opts,
  );
}
