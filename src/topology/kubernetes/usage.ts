import type { V1PersistentVolumeClaimSpec, V1PodSpec } from "@kubernetes/client-node";
import { readQuantity } from "./quantity.js";

/** CPUs, bytes and counts, by ResourceQuota name. */
export type Usage = Readonly<Record<string, number>>;

/** Returns the quota usage of these pods and PersistentVolumeClaims. */
export function usageOf(pods: readonly V1PodSpec[], claims: readonly V1PersistentVolumeClaimSpec[]): Usage {
  const running = pods.flatMap(({ containers, initContainers = [] }) => [
    ...containers,
    ...initContainers.filter(({ restartPolicy }) => restartPolicy === "Always"),
  ]);
  const sum = (
    of: readonly Pick<V1PersistentVolumeClaimSpec, "resources">[],
    bound: "requests" | "limits",
    what: string,
  ) => of.reduce((total, { resources }) => total + readQuantity(resources?.[bound]?.[what] ?? "0"), 0);
  return {
    pods: pods.length,
    persistentvolumeclaims: claims.length,
    "requests.storage": sum(claims, "requests", "storage"),
    "requests.cpu": sum(running, "requests", "cpu"),
    "requests.memory": sum(running, "requests", "memory"),
    "limits.cpu": sum(running, "limits", "cpu"),
    "limits.memory": sum(running, "limits", "memory"),
  };
}
