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
}

/**
 * Creates a resource that acts only on deletion. With `data: delete`, it then removes the retained volumes and the
 * stack's files from all servers. It must not depend on a server or a key, or `destroy --target-dependents` on that
 * resource would delete all data. It also exists with `data: keep`, so changing `data` only updates an input.
 */
export function teardown(
  name: string,
  { plan, network, registry }: TeardownArgs,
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
        }),
      },
      addPreviousOutputInEnv: false,
      logging: command.local.Logging.Stderr,
    },
    opts,
  );
}
