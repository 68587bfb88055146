import type * as pulumi from "@pulumi/pulumi";
import type { Plan } from "../src/topology/model/plan.js";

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
