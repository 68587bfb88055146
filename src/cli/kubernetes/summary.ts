import { podsOf, volumeMiB } from "../../topology/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/model/plan.js";
import { describeDeploymentTarget } from "../../topology/placement/addresses.js";
import { sizeText } from "../output/size.js";
import { table } from "../output/table.js";

const MiB = 1024 ** 2;

/** Formats the planned services and resource limits, one line per container. */
export function podSummary(plan: ClusterPlan): string {
  const rows = podsOf(plan).flatMap(({ name, main, sidecars }) =>
    [main, ...sidecars].map((service) => [
      name,
      String(service.limits.cpus),
      sizeText(service.limits.memoryMiB * MiB),
      service.volumes.map(() => sizeText(volumeMiB(plan, service) * MiB)).join(" + ") || "-",
      service.name,
    ]),
  );
  const title = `stack ${plan.stack}, tier ${plan.tier}, data ${plan.data}: ${plan.services.length} services in ${describeDeploymentTarget(plan)}`;
  return [title, ...table([["pod", "cpus", "memory", "disk", "service"], ...rows], { indent: "  " })].join(
    "\n",
  );
}
