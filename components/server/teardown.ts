import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { stepServer } from "../../steps/gates/member.js";
import type { Plan } from "../../topology/model/plan.js";
import type { NetworkIdentity } from "../network-identity.js";
import { stepCommand } from "../step.js";

export interface TeardownArgs {
  readonly plan: Plan;
  readonly network: NetworkIdentity;
  /** The stack's own registry, `host:port`. */
  readonly registry: string | undefined;
}

/**
 * A resource that does nothing until it is deleted. Then, with `data: delete`, it removes the volumes (which outlive their
 * own resources) and our files from all servers. It must not depend on a server or a key: `destroy --target-dependents` of
 * that one would delete all data. It exists with `data: keep` too, so switching only changes an input.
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
