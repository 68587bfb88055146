import type { CoreV1Event } from "@kubernetes/client-node";
import type { ClusterTarget } from "../pod.js";
import { connectApi } from "./api.js";
import { pathOf } from "./paths.js";
import type { FoundPod } from "./pod-state.js";

/**
 * Returns the cluster's last message about a pod that does not start. Rejected pods and volumes that fail to provision
 * or mount are reported only in events.
 */
export async function lastFailureEvent(
  cluster: ClusterTarget,
  { workload, pod }: FoundPod,
): Promise<string | undefined> {
  const refused = workload?.status?.conditions?.find(({ type }) => type === "ReplicaFailure");
  if (refused) return refused.message;
  const unbound = pod?.spec?.nodeName
    ? []
    : (pod?.spec?.volumes ?? []).flatMap((one) => one.persistentVolumeClaim?.claimName ?? []);
  const events = await (await connectApi(cluster)).list<CoreV1Event>(pathOf(cluster.namespace, "Event"));
  const timeOf = ({ lastTimestamp, eventTime }: CoreV1Event) =>
    new Date(lastTimestamp ?? eventTime ?? 0).getTime();
  return events
    .filter(
      ({ type, involvedObject: { uid, name = "" } }) =>
        unbound.includes(name) || (type === "Warning" && uid === (pod ?? workload)?.metadata?.uid),
    )
    .sort((one, other) => timeOf(one) - timeOf(other))
    .at(-1)?.message;
}
