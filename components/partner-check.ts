import type * as pulumi from "@pulumi/pulumi";
import { partnerCheckName as name, partnerCheckSpec } from "../src/actions/partners.js";
import type { StoredResource } from "../src/state/stored-resource.js";
import type { Plan } from "../src/topology/model/plan.js";
import { commandOnDelete } from "./action.js";
import { refuseReplacement } from "./previous-state.js";

/**
 * Makes `pulumi destroy` fail while the stack has partners. The resource stays after the last one has left, because its
 * deletion would run the check with the earlier list.
 * @param opts.dependsOn all networks, so that the engine deletes this resource before any other
 */
export function partnerCheck(
  plan: Plan,
  previous: readonly StoredResource[],
  opts: pulumi.CustomResourceOptions,
): void {
  if (!plan.partners && previous.every((one) => one.name !== name)) return;
  const spec = partnerCheckSpec(plan) ?? { stack: plan.stack, partners: [] };
  commandOnDelete(name, { action: name, spec }, { ...opts, hooks: refuseReplacement(name, previous) });
}
