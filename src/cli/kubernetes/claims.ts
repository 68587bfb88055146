import {
  describeTerminating,
  refuseTerminatingClaims,
  terminatingClaims,
} from "../../runtime/kubernetes/claims.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { ClusterPlan } from "../../topology/model/plan.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { StatusFinding } from "../../topology/status/report.js";

const podsOf = (services: readonly PlannedService[]) => [...new Set(services.map(({ server }) => server))];

/** Checks the PVCs before a command terminates pods. @throws ClusterError when a service's PVC is being deleted */
export async function requireClaims(
  { cluster }: ClusterPlan,
  services: readonly PlannedService[],
): Promise<void> {
  await refuseTerminatingClaims(cluster.target, podsOf(services));
}

/** Returns a `status` finding for each PVC that is being deleted. */
export async function claimFindings(
  { cluster }: ClusterPlan,
  services: readonly PlannedService[],
): Promise<StatusFinding[]> {
  try {
    const found = await terminatingClaims(cluster.target, podsOf(services));
    return found.map((claim) => ({
      level: "bad",
      subject: claim.pod,
      says: describeTerminating(claim),
      alarm: "claim-terminating",
    }));
  } catch (error) {
    return [{ level: "bad", subject: "volume claims", says: messageOf(error), alarm: "unreachable" }];
  }
}
