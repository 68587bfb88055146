import { readRecords } from "../../hosts/kubernetes/records.js";
import type { Plan } from "../../topology/model/plan.js";
import { UsageError } from "../verb.js";

/**
 * Names in a namespace do not hold the stack's. So a copied stack file would act on the original's pods.
 * @throws UsageError when the plan's namespace holds another stack
 */
export async function refuseOthersNamespace({ stack, cluster }: Plan): Promise<void> {
  const holder = cluster && (await readRecords(cluster.target))?.stack;
  if (holder !== undefined && holder !== stack)
    throw new UsageError(
      `namespace ${cluster?.target.namespace} holds stack ${holder}, not ${stack}. Correct cluster.namespace`,
    );
}
