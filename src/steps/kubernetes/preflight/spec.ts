import type { V1PodSpec } from "@kubernetes/client-node";
import { objectName } from "../../../runtime/kubernetes/names.js";
import { podsOf, volumeMiB } from "../../../topology/kubernetes/pods.js";
import { type Usage, usageOf } from "../../../topology/kubernetes/usage.js";
import { claimSpec, type PodImages, podSpec } from "../../../topology/kubernetes/workloads.js";
import type { ClusterPlan, PlannedCluster } from "../../../topology/model/plan.js";

/** The input of the cluster preflight. */
export interface ClusterCheckSpec
  extends Pick<
    PlannedCluster,
    "target" | "createNamespace" | "storageClass" | "nodes" | "spread" | "outside"
  > {
  /** Random ID of the network; undefined until the first `up` has created it. */
  readonly network: string | undefined;
  /** The number of members in the largest quorum. */
  readonly mostMembers: number;
  readonly needs: Usage;
  /** The names of the pods. Each pod's Service, Secret and workload have the same name. */
  readonly names: readonly string[];
  /** Sizes in MiB, by claim. */
  readonly claims: Readonly<Record<string, number>>;
  /** One sample pod for each set of roles, used for a dry-run admission check. */
  readonly samples: Readonly<Record<string, V1PodSpec>>;
}

/** Builds the cluster preflight spec of a plan. */
export function clusterCheckSpec(
  plan: ClusterPlan,
  images: PodImages,
  network: string | undefined,
): ClusterCheckSpec {
  const { target, createNamespace, storageClass, nodes, spread, outside } = plan.cluster;
  const pods = podsOf(plan).map(
    (pod) =>
      [[pod.main, ...pod.sidecars].map(({ role }) => role).join("-"), podSpec(plan, pod, images)] as const,
  );
  const volumes = plan.services.flatMap((service) => service.volumes.map(({ name }) => ({ name, service })));
  return {
    ...{ target, createNamespace, storageClass, nodes, spread, outside, network },
    mostMembers: Math.max(...plan.quorums.map(({ members }) => members.length)),
    needs: usageOf(
      pods.map(([, spec]) => spec),
      volumes.map(({ service }) => claimSpec(plan, service)),
    ),
    names: plan.cluster.pods.map(({ name }) => name),
    claims: Object.fromEntries(
      volumes.map(({ name, service }) => [objectName(name), volumeMiB(plan, service)]),
    ),
    samples: Object.fromEntries(pods),
  };
}
