import { objectName } from "../../../runtime/kubernetes/names.js";
import type { Status } from "../../../state/status.js";
import { resticImage } from "../../../topology/plan/backup.js";
import type { PodImage } from "../../../topology/plan/kubernetes/containers.js";
import { type Manifest, objectsOf } from "../../../topology/plan/kubernetes/objects.js";
import { podsOf, volumeMiB } from "../../../topology/plan/kubernetes/pods.js";
import { exposureOf } from "../../../topology/plan/kubernetes/traffic.js";
import type { PodImages } from "../../../topology/plan/kubernetes/workloads.js";
import type { ClusterPlan, PlannedCluster } from "../../../topology/plan/model/plan.js";

/** The input of the cluster preflight. */
export interface ClusterCheckSpec
  extends Pick<
    PlannedCluster,
    | "target"
    | "createNamespace"
    | "storageClass"
    | "nodes"
    | "spread"
    | "outside"
    | "pullSecrets"
    | "restrictEgress"
  > {
  /** Random ID of the network; undefined until the first `up` has created it. */
  readonly network: string | undefined;
  /** The number of members in the largest quorum. */
  readonly mostMembers: number;
  /** Sizes in MiB, by claim. */
  readonly claims: Readonly<Record<string, number>>;
  /** The names of the exposed services, by the name of the object that exposes each. */
  readonly exposed: Readonly<Record<string, string>>;
  /** The image of the pods that `backup` and `restore` create. They read it from the state. */
  readonly restic?: { readonly image: PodImage; readonly login: boolean };
  /**
   * Absent in the trial tier, which does not probe the NetworkPolicies. With `required`, the first run fails unless they
   * are enforced. Later runs, and all with `expected`, only warn.
   */
  readonly policies?: "required" | "expected";
  /** All objects and pods of the stack. */
  readonly objects: readonly Manifest[];
}

/** Builds the cluster preflight spec of a plan. @param status decides whether the stack is new */
export function clusterCheckSpec(
  plan: ClusterPlan,
  images: PodImages,
  network: string | undefined,
  status?: Pick<Status, "isNew" | "preflight">,
): ClusterCheckSpec {
  const { target, createNamespace, storageClass, nodes, spread, outside, pullSecrets, restrictEgress } =
    plan.cluster;
  const volumes = plan.services.flatMap((service) => service.volumes.map(({ name }) => ({ name, service })));
  // The value outlasts the first update, so that the second one has no change.
  const isRequired = status?.isNew || status?.preflight?.policies === "required";
  return {
    target,
    createNamespace,
    storageClass,
    nodes,
    spread,
    outside,
    pullSecrets,
    restrictEgress,
    network,
    mostMembers: Math.max(...plan.quorums.map(({ members }) => members.length)),
    claims: Object.fromEntries(
      volumes.map(({ name, service }) => [objectName(name), volumeMiB(plan, service)]),
    ),
    exposed: Object.fromEntries(
      podsOf(plan).flatMap((pod) => {
        const exposure = exposureOf(plan.cluster, pod);
        return exposure ? [[exposure.name, pod.main.name]] : [];
      }),
    ),
    ...(plan.backup && { restic: { image: images.of({ image: resticImage.name }), login: images.login } }),
    ...(plan.tier === "trial" ? {} : { policies: isRequired ? "required" : "expected" }),
    objects: objectsOf(plan, images, network),
  };
}

/** Checks whether the stack creates objects for the Prometheus Operator. */
export function usesMonitors({ objects }: Pick<ClusterCheckSpec, "objects">): boolean {
  return objects.some(({ kind }) => kind === "PodMonitor");
}
