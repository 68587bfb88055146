import type * as command from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import { preflightSpec } from "../../src/steps/preflight/specs.js";
import type { Plan } from "../../src/topology/model/plan.js";
import type { NetworkIdentity } from "../network-identity.js";
import { step } from "../step.js";

/**
 * Creates the preflight, which checks the servers before any change and shows all findings in one table. It records
 * which servers passed, so after a change to one server, only that server is checked again.
 */
export function preflight(
  plan: Plan,
  network: NetworkIdentity,
  opts: pulumi.CustomResourceOptions,
): command.local.Command {
  return step(
    "preflight",
    {
      step: "preflight",
      spec: network.id.apply((id) => ({
        servers: plan.servers.map((server) => preflightSpec(plan, server, id)),
      })),
      previousResult: "in PULUMI_COMMAND_STDOUT",
    },
    opts,
  );
}
