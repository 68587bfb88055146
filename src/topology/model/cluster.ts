import type { ClusterSettings } from "../../config/cluster-schema.js";
import type { ClusterTarget, Pod } from "../../runtime/pod.js";

/** The cluster that a stack runs on. */
export interface PlannedCluster extends Omit<ClusterSettings, keyof ClusterTarget> {
  readonly target: ClusterTarget;
  /** A service references its pod in `server`. */
  readonly pods: readonly Pod[];
}
