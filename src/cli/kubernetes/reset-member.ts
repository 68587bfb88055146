import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { objectName } from "../../runtime/kubernetes/names.js";
import { pathOf } from "../../runtime/kubernetes/paths.js";
import { deleteAndWait, workloadPath } from "../../runtime/kubernetes/pods.js";
import { acceptInCluster } from "../../steps/kubernetes/stored-state.js";
import { podOf } from "../../topology/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/model/plan.js";
import type { Replacement } from "../operations/replacement.js";

/**
 * Prepares a member's pod for a rebuild. Deletes the StatefulSet first. Otherwise the pod would restart with its old
 * keys as soon as the data loss is accepted. Also deletes the sidecars' PVCs, which hold only derived data and would
 * pin the pod to its current node.
 */
export async function resetPodMember(
  plan: ClusterPlan,
  name: string,
  way: Replacement["way"],
): Promise<void> {
  const pod = podOf(plan, name);
  const { main, sidecars, cluster } = pod;
  const api = await connectApi(cluster);
  await deleteAndWait(api, workloadPath(pod));
  for (const service of [...sidecars, main])
    for (const volume of service.volumes) {
      const path = pathOf(cluster.namespace, "PersistentVolumeClaim", objectName(volume.name));
      const lost = (await api.get<V1PersistentVolumeClaim>(path))?.status?.phase === "Lost";
      if (lost || service !== main || way === "delete and begin") await deleteAndWait(api, path);
    }
  await acceptInCluster(
    main.name,
    main.volumes.map((volume) => volume.name),
    cluster,
  );
}
