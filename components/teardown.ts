import { existsSync, realpathSync } from "node:fs";
import { relative } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { readStackFile } from "../src/config/stack-file.js";
import type { StoredResource } from "../src/state/stored-resource.js";
import type { Plan } from "../src/topology/model/plan.js";
import { commandOnDelete } from "./action.js";
import { stackFilePath } from "./stack-file.js";
import { keyComponents } from "./summary.js";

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

/**
 * Makes `pulumi destroy` fail while a change to `data: keep` is not applied. The resource stays after that change,
 * because its deletion would run the check. It depends on the networks' keys, because after a failed deletion,
 * `--continue-on-error` keeps only that resource's dependencies.
 * @param opts.dependsOn the preflight and the teardown, so that it is deleted before the genesis blocks and the data
 */
export function dataCheck(
  { plan, previous }: { readonly plan: Plan; readonly previous: readonly StoredResource[] },
  opts: pulumi.CustomResourceOptions,
): void {
  const name = "data-check";
  if (plan.data === "keep" && previous.every((one) => one.name !== name)) return;
  const stack = pulumi.getStack();
  const root = pulumi.runtime.getRootDirectory();
  // Without symbolic links, the relative path is the same for every operator.
  const file = relative(".", stackFilePath(existsSync(root) ? realpathSync(root) : ".", stack));
  const spec = { stack, file, data: plan.data, written: readStackFile(file).raw.data };
  commandOnDelete(name, { action: name, spec }, pulumi.mergeOptions(opts, { dependsOn: [...keyComponents] }));
}
