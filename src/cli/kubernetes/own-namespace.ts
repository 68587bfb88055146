import { noRecords, readRecords } from "../../runtime/kubernetes/records.js";
import type { ClusterPlan } from "../../topology/model/plan.js";
import type { StatusFinding } from "../../topology/status/report.js";
import { UsageError } from "../cli-command.js";

/**
 * Returns an error message if the plan's namespace does not belong to this stack. Object names do not include the
 * stack name, so a copied stack file would otherwise target the original stack's pods.
 * @throws ClusterError
 */
async function checkNamespaceOwner({ stack, cluster }: ClusterPlan): Promise<string | undefined> {
  const holder = (await readRecords(cluster.target))?.stack;
  if (holder === undefined) return noRecords(cluster.target);
  return holder === stack
    ? undefined
    : `namespace ${cluster.target.namespace} belongs to stack ${holder}, not ${stack}. Correct cluster.namespace`;
}

/** Guards mutating commands. @throws UsageError if the namespace does not belong to this stack */
export async function requireOwnNamespace(plan: ClusterPlan): Promise<void> {
  const reason = await checkNamespaceOwner(plan);
  if (reason !== undefined) throw new UsageError(reason);
}

/** Returns the same check as a `status` finding. An unreachable cluster already has a finding. */
export async function namespaceFindings(plan: ClusterPlan): Promise<StatusFinding[]> {
  const says = await checkNamespaceOwner(plan).catch(() => undefined);
  return says === undefined ? [] : [{ level: "bad", subject: "records", says }];
}
