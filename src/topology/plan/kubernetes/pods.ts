import { isIPv4 } from "node:net";
import type { ClusterSettings } from "../../../config/cluster-schema.js";
import { limitsFor } from "../../../config/tiers.js";
import { objectName } from "../../../runtime/kubernetes/names.js";
import type { Pod } from "../../../runtime/pod.js";
import { labelKey } from "../../../runtime/stored-names.js";
import type { ClusterPlan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { sortedEntries } from "../names.js";
import { allNamed, indexBy, servicesOn } from "../services-on.js";
import { sidecarsOf } from "../sidecars.js";

/** A pod with its services. */
export interface PlannedPod extends Pod {
  /** The main service. */
  readonly main: PlannedService;
  /** Sidecars, which start before the main service and stop after it. */
  readonly sidecars: readonly PlannedService[];
  /** The stack's labels and the user's. */
  readonly labels: Readonly<Record<string, string>>;
  /** The user's settings for all pods, merged with those for the roles of this pod's services. */
  readonly settings: ClusterSettings["roles"][string];
}

const quorumsInPod = indexBy(({ members }: ClusterPlan["quorums"][number]) =>
  members.map(({ server }) => server),
);

/** Returns the named pod. @throws Error if it is not in the plan */
export function podOf(
  { stack, cluster, services, quorums, partners = [] }: ClusterPlan,
  name: string,
): PlannedPod {
  const [pod] = allNamed(cluster.pods, name);
  const inside = servicesOn(services, name);
  const sidecars = inside.flatMap((service) => sidecarsOf(service, inside));
  const main = inside.find((service) => !sidecars.includes(service));
  if (!pod || !main) throw new Error(`no pod ${name} in the plan`);
  const [quorum] = quorumsInPod(quorums, name);
  const [served] = allNamed(services, main.belongsTo ?? "");
  const layers = [cluster, ...[...sidecars, main].flatMap(({ role }) => cluster.roles[role] ?? [])];
  const last = (key: "priorityClass" | "serviceAccount") => layers.flatMap((one) => one[key] ?? []).at(-1);
  const settings = {
    labels: merged(...layers.map((one) => one.labels)),
    podAnnotations: merged(...layers.map((one) => one.podAnnotations)),
    priorityClass: last("priorityClass"),
    serviceAccount: last("serviceAccount"),
    egress: [
      ...layers.flatMap((one) => one.egress),
      // A NetworkPolicy cannot name a DNS host, so such an endpoint needs an entry in `egress`.
      ...partners
        .filter(({ dials }) => dials.some(({ role }) => role === main.role))
        .flatMap(({ endpoints }) => endpoints.filter(({ address }) => isIPv4(address)))
        .map(({ address, port }) => ({ to: `${address}/32`, ports: [port] })),
    ],
  };
  const labels = {
    ...settings.labels,
    [labelKey.stack]: labelValue(stack),
    [labelKey.pod]: name,
    [labelKey.role]: main.role,
    ...(served ? { [labelKey.serves]: served.server } : {}),
    ...(quorum ? { [labelKey.quorum]: labelValue(quorum.name) } : {}),
  };
  return { ...pod, main, sidecars, labels, settings };
}

/** Merges labels or annotations. The keys are sorted, because a pod's hash depends on their order. */
export function merged(
  ...maps: readonly (Readonly<Record<string, string>> | undefined)[]
): Record<string, string> {
  return Object.fromEntries(sortedEntries<string>(Object.assign({}, ...maps)));
}

/** Returns all pods, in phase order. */
export function podsOf(plan: ClusterPlan): PlannedPod[] {
  return plan.cluster.pods.map(({ name }) => podOf(plan, name));
}

/** Converts a name to a label value: at most 63 characters, alphanumeric at both ends. */
export function labelValue(name: string): string {
  return objectName(name)
    .slice(0, 63)
    .replaceAll(/^-+|-+$/g, "");
}

/** Returns the size of each volume of a service, in MiB. */
export function volumeMiB({ tier, cluster }: ClusterPlan, { role, volumes, limits }: PlannedService): number {
  if (limits.diskMiB !== undefined) return Math.ceil(limits.diskMiB / volumes.length);
  const written = cluster.disks[role];
  return Math.ceil(
    written === undefined ? limitsFor(tier, role).diskMiB / volumes.length : written / 1024 ** 2,
  );
}
