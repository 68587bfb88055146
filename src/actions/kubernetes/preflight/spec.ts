import { objectName } from "../../../runtime/kubernetes/names.js";
import { resticImage } from "../../../topology/plan/backup.js";
import type { PodImage } from "../../../topology/plan/kubernetes/containers.js";
import { type Manifest, objectsOf } from "../../../topology/plan/kubernetes/objects.js";
import { volumeMiB } from "../../../topology/plan/kubernetes/pods.js";
import type { PodImages } from "../../../topology/plan/kubernetes/workloads.js";
import type { ClusterPlan, PlannedCluster } from "../../../topology/plan/model/plan.js";

/** The input of the cluster preflight. */
export interface ClusterCheckSpec
  extends Pick<
    PlannedCluster,
    "target" | "createNamespace" | "storageClass" | "nodes" | "spread" | "outside" | "pullSecrets"
  > {
  /** Random ID of the network; undefined until the first `up` has created it. */
  readonly network: string | undefined;
  /** The number of members in the largest quorum. */
  readonly mostMembers: number;
  /** Sizes in MiB, by claim. */
  readonly claims: Readonly<Record<string, number>>;
  /** The image of the pods that `backup` and `restore` create. They read it from the state. */
  readonly restic?: { readonly image: PodImage; readonly login: boolean };
  /** All objects and pods of the stack. */
  readonly objects: readonly Manifest[];
}

/** Builds the cluster preflight spec of a plan. */
export function clusterCheckSpec(
  plan: ClusterPlan,
  images: PodImages,
  network: string | undefined,
): ClusterCheckSpec {
  const { target, createNamespace, storageClass, nodes, spread, outside, pullSecrets } = plan.cluster;
  const volumes = plan.services.flatMap((service) => service.volumes.map(({ name }) => ({ name, service })));
  return {
    target,
    createNamespace,
    storageClass,
    nodes,
    spread,
    outside,
    pullSecrets,
    network,
    mostMembers: Math.max(...plan.quorums.map(({ members }) => members.length)),
    claims: Object.fromEntries(
      volumes.map(({ name, service }) => [objectName(name), volumeMiB(plan, service)]),
    ),
    ...(plan.backup && { restic: { image: images.of({ image: resticImage.name }), login: images.login } }),
    objects: objectsOf(plan, images, network),
  };
}

/** Checks whether the stack creates objects for the Prometheus Operator. */
export function usesMonitors({ objects }: Pick<ClusterCheckSpec, "objects">): boolean {
  return objects.some(({ kind }) => kind === "PodMonitor");
}
