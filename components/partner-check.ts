import type * as pulumi from "@pulumi/pulumi";
import { partnerCheckSpec } from "../src/actions/partners.js";
import { partnerCheckName as name } from "../src/state/deployment.js";
import type { Status } from "../src/state/status.js";
import type { Plan } from "../src/topology/model/plan.js";
import { commandOnDelete } from "./action.js";
import { refuseReplacement } from "./previous-state.js";

/**
 * Makes `pulumi destroy` fail while the stack has partners. The resource stays after the last one has left, because its
 * deletion would run the check with the earlier list.
 * @param opts.dependsOn all networks, so that the engine deletes this resource before any other
 */
export function partnerCheck(plan: Plan, previous: Status, opts: pulumi.CustomResourceOptions): void {
  if (!plan.partners && !previous.partnerCheck) return;
  const spec = partnerCheckSpec(plan) ?? { stack: plan.stack, partners: [] };
  commandOnDelete(name, { action: name, spec }, { ...opts, hooks: refuseReplacement(name, previous) });
}
