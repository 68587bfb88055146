import { limitsFor } from "../../config/tiers.js";
import { label } from "../../hosts/kubernetes/names.js";
import type { Pod } from "../../hosts/pod.js";
import { companionsOf } from "../companions.js";
import type { ClusterPlan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { objectName } from "../placement/kubernetes.js";
import { servicesOn } from "../services-on.js";

/** A pod with what runs in it. */
export interface PlannedPod extends Pod {
  /** The service that it is there for. */
  readonly main: PlannedService;
  /** Services that start before that one and stop after it. */
  readonly companions: readonly PlannedService[];
  readonly labels: Readonly<Record<string, string>>;
}

/** The pod of this name. @throws Error for one that is not in the plan */
export function podOf({ stack, cluster, services, quorums }: ClusterPlan, name: string): PlannedPod {
  const pod = cluster.pods.find((one) => one.name === name);
  const inside = servicesOn(services, name);
  const companions = inside.flatMap((service) => companionsOf(service, inside));
  const main = inside.find((service) => !companions.includes(service));
  if (!pod || !main) throw new Error(`no pod ${name} in the plan`);
  const quorum = quorums.find(({ members }) => members.some((member) => member.name === main.name));
  const served = services.find((service) => service.name === main.belongsTo);
  const labels = {
    [label.stack]: labelValue(stack),
    [label.pod]: name,
    [label.role]: main.role,
    ...(served ? { [label.serves]: served.server } : {}),
    ...(quorum ? { [label.quorum]: labelValue(quorum.name) } : {}),
  };
  return { ...pod, main, companions, labels };
}

/** All pods, in the order of their phases. */
export function podsOf(plan: ClusterPlan): PlannedPod[] {
  return plan.cluster.pods.map(({ name }) => podOf(plan, name));
}

/** A name as the value of a label: at most 63 characters, a letter or digit at both ends. */
export function labelValue(name: string): string {
  return objectName(name)
    .slice(0, 63)
    .replaceAll(/^-+|-+$/g, "");
}

/** Size of each volume of a service, in MiB. */
export function volumeMiB({ tier, cluster }: ClusterPlan, { role, volumes }: PlannedService): number {
  const written = cluster.disks[role];
  return Math.ceil(
    written === undefined ? limitsFor(tier, role).diskMiB / volumes.length : written / 1024 ** 2,
  );
}
