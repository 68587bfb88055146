import { noRecords, readRecords } from "../../hosts/kubernetes/records.js";
import type { Plan } from "../../topology/model/plan.js";
import type { StatusFinding } from "../../topology/status/report.js";
import { UsageError } from "../verb.js";

/**
 * Why the plan's namespace is not this stack's; undefined when it is, and on servers. Names in a namespace do not hold the
 * stack's, so a copied stack file would lead to the original's pods.
 * @throws ClusterError
 */
async function whyNotOurs({ stack, cluster }: Plan): Promise<string | undefined> {
  if (!cluster) return undefined;
  const holder = (await readRecords(cluster.target))?.stack;
  if (holder === undefined) return noRecords(cluster.target);
  return holder === stack
    ? undefined
    : `namespace ${cluster.target.namespace} holds stack ${holder}, not ${stack}. Correct cluster.namespace`;
}

/** For verbs that act. @throws UsageError with that reason */
export async function requireOwnNamespace(plan: Plan): Promise<void> {
  const reason = await whyNotOurs(plan);
  if (reason !== undefined) throw new UsageError(reason);
}

/** The same for `status`. A cluster that cannot be asked has a finding already. */
export async function namespaceFindings(plan: Plan): Promise<StatusFinding[]> {
  const says = await whyNotOurs(plan).catch(() => undefined);
  return says === undefined ? [] : [{ level: "bad", subject: "records", says }];
}
