import { setTimeout as sleep } from "node:timers/promises";
import type { KubernetesObject, V1Pod } from "@kubernetes/client-node";
import { limits } from "../limits.js";
import type { Pod } from "../pod.js";
import { type Api, apiOf } from "./api.js";
import { refuseTerminatingClaims } from "./claims.js";
import { ClusterError, ignoring } from "./errors.js";
import { label } from "./names.js";
import { pathOf } from "./paths.js";
import { type FoundPod, newestOf } from "./pod-state.js";

/** Path of a pod's workload. */
export function workloadPath({ name, workload, cluster }: Pod): string {
  return pathOf(cluster.namespace, workload, name);
}

/** The pod that a workload has now. */
export async function livePod({ name, cluster }: Pick<Pod, "name" | "cluster">): Promise<V1Pod | undefined> {
  return newestOf(
    await (await apiOf(cluster)).list<V1Pod>(pathOf(cluster.namespace, "Pod"), { [label.pod]: name }),
  );
}

/** Name of that pod. @throws ClusterError when there is none */
export async function liveName(of: Pick<Pod, "name" | "cluster">): Promise<string> {
  const name = (await livePod(of))?.metadata?.name;
  if (name === undefined) throw new ClusterError(`${of.name} has no pod`, 404);
  return name;
}

/** A workload and its pod. */
export async function findPod(of: Pod): Promise<FoundPod> {
  const api = await apiOf(of.cluster);
  const [workload, pod] = await Promise.all([api.get<FoundPod["workload"]>(workloadPath(of)), livePod(of)]);
  return { workload, pod };
}

/** Lets a workload have its pod, or none. Its volumes stay. */
export async function scale(of: Pod, replicas: 0 | 1): Promise<void> {
  if (replicas === 0) await refuseTerminatingClaims(of.cluster, [of.name]);
  await (await apiOf(of.cluster)).send("PATCH", `${workloadPath(of)}/scale`, { spec: { replicas } });
}

/** Ends this very pod within its grace period, and waits until it is gone. */
export async function endPod({ name, cluster }: Pod, { metadata = {}, spec }: V1Pod): Promise<void> {
  await refuseTerminatingClaims(cluster, [name]);
  const api = await apiOf(cluster);
  const path = pathOf(cluster.namespace, "Pod", metadata.name);
  await api.send("DELETE", path, { preconditions: { uid: metadata.uid } }).catch(ignoring(404, 409));
  await untilGone(api, path, (spec?.terminationGracePeriodSeconds ?? 0) + limits.programSeconds);
}

/** Removes an object with what it owns, and waits until all of that is gone. */
export async function removeWholly(api: Api, path: string): Promise<void> {
  await api.remove(path);
  await untilGone(api, path, limits.dockerSeconds);
}

/** A new object of the same name is not waited for. */
async function untilGone(api: Api, path: string, seconds: number): Promise<void> {
  const deadline = Date.now() + seconds * 1000;
  while ((await api.get<KubernetesObject>(path))?.metadata?.deletionTimestamp) {
    if (Date.now() > deadline)
      throw new ClusterError(
        `${path.split("/").slice(-2).join("/")} is still there after ${seconds} s. If its node is down, bring that back. If the node is gone for good: kubectl delete node NAME`,
      );
    await sleep(300);
  }
}
