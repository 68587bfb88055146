import type { KubernetesObject, V1ObjectMeta, V1Pod } from "@kubernetes/client-node";
import { limits } from "../limits.js";
import type { Pod } from "../pod.js";
import { poll } from "../poll.js";
import { labelKey } from "../stored-names.js";
import { type Api, connectApi } from "./api.js";
import { refuseTerminatingClaims } from "./claims.js";
import { ClusterError, ignoring } from "./errors.js";
import { pathOf } from "./paths.js";
import { type FoundPod, newestOf } from "./pod-state.js";

/** Returns the API path of a pod's workload. */
export function workloadPath({ name, workload, cluster }: Pod): string {
  return pathOf(cluster.namespace, workload, name);
}

/** Returns a workload's current pod. */
export async function livePod({ name, cluster }: Pick<Pod, "name" | "cluster">): Promise<V1Pod | undefined> {
  return newestOf(
    await (await connectApi(cluster)).list<V1Pod>(pathOf(cluster.namespace, "Pod"), { [labelKey.pod]: name }),
  );
}

/** Returns a workload's current pod. @throws ClusterError if there is none */
export async function requireLivePod(of: Pick<Pod, "name" | "cluster">): Promise<V1Pod> {
  const pod = await livePod(of);
  if (!pod) throw new ClusterError(`${of.name} has no pod`, 404);
  return pod;
}

/** Returns the name of a workload's current pod. @throws ClusterError if there is none */
export async function liveName(of: Pick<Pod, "name" | "cluster">): Promise<string> {
  return (await requireLivePod(of)).metadata?.name ?? "";
}

/**
 * Returns the metadata of a temporary pod. It has the user's labels and annotations from a workload's pod template,
 * which admission policies may require, but none of those by which Services and budgets select the workload's pod.
 */
export function helperMetadata(name: string, { labels, annotations }: V1ObjectMeta = {}) {
  const own: readonly string[] = Object.values(labelKey);
  const ofUser = (map: Readonly<Record<string, string>> = {}) =>
    Object.fromEntries(Object.entries(map).filter(([key]) => !own.includes(key)));
  return { name, labels: { ...ofUser(labels), [labelKey.pod]: name }, annotations: ofUser(annotations) };
}

/** Fetches a workload and its pod. */
export async function findPod(of: Pod): Promise<FoundPod> {
  const api = await connectApi(of.cluster);
  const [workload, pod] = await Promise.all([api.get<FoundPod["workload"]>(workloadPath(of)), livePod(of)]);
  return { workload, pod };
}

/** Scales a workload to one replica or none. Its volumes are retained. */
export async function scale(of: Pod, replicas: 0 | 1): Promise<void> {
  if (replicas === 0) await refuseTerminatingClaims(of.cluster, [of.name]);
  await (await connectApi(of.cluster)).send("PATCH", `${workloadPath(of)}/scale`, { spec: { replicas } });
}

/** Deletes a pod by UID, so that its replacement is not affected, and waits until the pod has terminated. */
export async function deletePodAndWait(
  { name, cluster }: Pod,
  { metadata = {}, spec }: V1Pod,
): Promise<void> {
  await refuseTerminatingClaims(cluster, [name]);
  const api = await connectApi(cluster);
  const path = pathOf(cluster.namespace, "Pod", metadata.name);
  await api.send("DELETE", path, { preconditions: { uid: metadata.uid } }).catch(ignoring(404, 409));
  await waitForDeletion(api, path, (spec?.terminationGracePeriodSeconds ?? 0) + limits.programSeconds);
}

/** Deletes an object and its dependents, and waits for the deletion. */
export async function deleteAndWait(api: Api, path: string): Promise<void> {
  await api.remove(path);
  await waitForDeletion(api, path, limits.dockerSeconds);
}

/** Waits until an object is deleted, or replaced by a new object with the same name. */
async function waitForDeletion(api: Api, path: string, seconds: number): Promise<void> {
  const terminating = await poll(
    { pauseMs: 300 },
    async () => (await api.get<KubernetesObject>(path))?.metadata?.deletionTimestamp,
    (since, elapsedMs) => !since || elapsedMs > seconds * 1000,
  );
  if (terminating)
    throw new ClusterError(
      `${path.split("/").slice(-2).join("/")} still exists after ${seconds} s. If its node is down, restore the node. If the node is permanently lost, run: kubectl delete node NAME`,
    );
}
