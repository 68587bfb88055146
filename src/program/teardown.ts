import { relative } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { partnerCheckSpec } from "../actions/partners.js";
import type { DataCheckSpec } from "../actions/teardown/data-check.js";
import { readStackFile } from "../config/stack-file.js";
import { destroyCheckName, partnerCheckName } from "../state/deployment.js";
import type { Status } from "../state/status.js";
import type { Plan } from "../topology/plan/model/plan.js";
import { commandOnDelete } from "./action.js";
import { refuseReplacement } from "./previous-state.js";
import { projectDirectory, stackFilePath } from "./stack-file.js";

/** The options of a resource that the teardown removes too. */
export type WithTeardown = Pick<pulumi.CustomResourceOptions, "deletedWith">;

/**
 * With `data: delete`, a run that deletes the teardown skips such a resource's own deletion. Updates and targeted destroys
 * still run it. With `data: keep`, services stop gracefully and in order.
 * @param teardown must never be replaced: newer engines would replace all these resources with it
 */
export function withTeardown({ data }: Pick<Plan, "data">, teardown: pulumi.Resource): WithTeardown {
  return data === "delete" ? { deletedWith: teardown } : {};
}

/** The records and genesis blocks that `data: keep` protects, and that the preflight does not depend on. */
export const keptRecords: pulumi.Input<pulumi.Resource>[] = [];

/** Registers a record that a refused destroy keeps. */
export function keptRecord(name: string, input: unknown, opts: pulumi.CustomResourceOptions): pulumi.Stash {
  const record = new pulumi.Stash(name, { input }, opts);
  keptRecords.push(record);
  return record;
}

/**
 * Keeps a refused destroy from deleting data, also without the {@link destroyCheck}. The resource stays after a change to `data: keep`,
 * because its deletion would run the check. After a failed deletion, `--continue-on-error` keeps only that resource's
 * dependencies. The engine visits every path through them (`markAsDependency`), which for a whole network takes hours.
 * @param name `data-check` keeps the keys and the data, and is created before any service. `records-check` keeps the
 * {@link keptRecords}, which an update writes last.
 */
export function dataCheck(
  name: "data-check" | "records-check",
  { plan, previous }: { readonly plan: Plan; readonly previous: Status },
  opts: pulumi.CustomResourceOptions,
): void {
  if (plan.data === "keep" && !previous.resources.has(name)) return;
  commandOnDelete(name, { action: "data-check", spec: dataCheckSpec(plan) }, opts);
}

/**
 * Makes a destroy that lacks its acceptance fail before it has changed anything.
 * @param opts.dependsOn all networks, so that the engine deletes this resource before theirs
 */
function destroyCheck(plan: Plan, previous: Status, opts: pulumi.CustomResourceOptions): pulumi.Resource {
  return commandOnDelete(
    destroyCheckName,
    { action: destroyCheckName, spec: dataCheckSpec(plan) },
    { ...opts, hooks: refuseReplacement(destroyCheckName, previous) },
  );
}

/**
 * Makes `pulumi destroy` fail while the stack has partners. The resource stays after the last one has left, because its
 * deletion would run the check with the earlier list.
 * @param opts.dependsOn the check of every destroy, so that the engine deletes this resource before any other
 */
function partnerCheck(plan: Plan, previous: Status, opts: pulumi.CustomResourceOptions): void {
  if (!plan.partners && !previous.partnerCheck) return;
  const spec = partnerCheckSpec(plan) ?? { stack: plan.stack, partners: [] };
  commandOnDelete(
    partnerCheckName,
    { action: partnerCheckName, spec },
    { ...opts, hooks: refuseReplacement(partnerCheckName, previous) },
  );
}

/** Registers the checks that a destroy runs first. @param services the networks and the monitoring */
export function checksOfDestroy(
  { plan, previous }: { readonly plan: Plan; readonly previous: Status },
  services: readonly pulumi.Resource[],
  opts: pulumi.CustomResourceOptions,
): void {
  if (keptRecords.length > 0)
    dataCheck("records-check", { plan, previous }, { ...opts, dependsOn: [...keptRecords] });
  const check = destroyCheck(plan, previous, { ...opts, dependsOn: [...services] });
  partnerCheck(plan, previous, { ...opts, dependsOn: [check] });
}

function dataCheckSpec({ stack: label, data, tier }: Plan): DataCheckSpec {
  const stack = pulumi.getStack();
  const file = relative(".", stackFilePath());
  const { raw } = readStackFile(file, projectDirectory());
  return {
    stack,
    ...(label !== stack && { label }),
    file,
    data,
    written: raw.data,
    tier,
    writtenTier: raw.tier,
  };
}
