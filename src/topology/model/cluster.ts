import type { ClusterSettings } from "../../config/cluster-schema.js";
import type { ClusterTarget, Pod } from "../../runtime/pod.js";

/** The cluster that a stack runs on. */
export interface PlannedCluster extends Omit<ClusterSettings, keyof ClusterTarget> {
  readonly target: ClusterTarget;
  /** The pods. The `server` field of a service holds the name of its pod. */
  readonly pods: readonly Pod[];
}
