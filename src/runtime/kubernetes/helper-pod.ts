/** Temporary pods that no controller recreates. Like a workload's pod, each is found by the name in its label. */

import type { V1ObjectMeta, V1Pod } from "@kubernetes/client-node";
import type { Pod } from "../pod.js";
import { Deadline, poll } from "../poll.js";
import { logProgress } from "../scope.js";
import { labelKey } from "../stored-names.js";
import { connectApi } from "./api.js";
import { ClusterError, ignoring } from "./errors.js";
import { pathOf } from "./paths.js";
import { containerStatusIn, waitingReasonOf } from "./pod-state.js";
import { deleteAndWait } from "./pods.js";

type Helper = Pick<Pod, "name" | "cluster">;

/** How long a pod may stay in one state. Starting a node or attaching a cloud disk takes minutes. */
const startSeconds = 300;
/** The same for errors that are rarely transient. */
const obstacleSeconds = 30;
/** The lifetime of a pod that writes to volumes. Their service is down until the operation is resumed, which replaces it. */
export const untilRemoved = 2 ** 31 - 1;
/** The resources that a helper pod prefers. */
export const smallResources = {
  requests: { cpu: "100m", memory: "128Mi" },
  limits: { cpu: "1", memory: "128Mi" },
};

/**
 * Creates a helper pod in place of any earlier one.
 * @param sizes the preferred resources, and those of the service, which a LimitRange or policy is known to admit
 * @returns the pod's API path
 * @throws ClusterError
 */
export async function createHelper(
  helper: Helper,
  manifest: (resources: unknown) => { readonly metadata: object; readonly spec: object },
  [preferred, admitted]: readonly [unknown, unknown],
): Promise<string> {
  const { namespace } = helper.cluster;
  const api = await connectApi(helper.cluster);
  // On EKS, the pods of a node share their NetworkPolicies if their names are equal up to the last hyphen.
  const name = `${helper.name}-0`;
  const create = (resources: unknown) => {
    const { metadata, spec } = manifest(resources);
    // Karpenter evicts even a pod without a controller from a node that looks underused.
    const annotations = { ...(metadata as V1ObjectMeta).annotations, "karpenter.sh/do-not-disrupt": "true" };
    const pod = { metadata: { ...metadata, name, annotations }, spec };
    return api.send("POST", pathOf(namespace, "Pod"), pod).catch(ignoring(409));
  };
  await removeHelper(helper);
  await create(preferred).catch((error: unknown) => ignoring(400, 403, 422)(error) ?? create(admitted));
  return pathOf(namespace, "Pod", name);
}

/**
 * Creates a helper pod, and waits until its container has started. Each new state of the pod extends the wait.
 * @throws ClusterError
 */
export async function startHelper(
  helper: Helper,
  container: string,
  manifest: Parameters<typeof createHelper>[1],
  sizes: Parameters<typeof createHelper>[2],
): Promise<void> {
  const api = await connectApi(helper.cluster);
  const path = await createHelper(helper, manifest, sizes);
  const failure = (reason = "") => new ClusterError(`helper pod ${helper.name} did not start: ${reason}`);
  const deadlines = new Map<string, Deadline>();
  await poll(
    { pauseMs: 500 },
    () => api.get<V1Pod>(path),
    (pod) => {
      if (!pod) throw failure("it was deleted");
      // The pod itself has a reason only if its node has rejected or evicted it.
      if (pod.status?.reason) throw failure(`${pod.status.reason}: ${pod.status.message}`);
      const { running, terminated } = containerStatusIn(pod, container)?.state ?? {};
      if (running ?? terminated) return true;
      const obstacle = waitingReasonOf(pod);
      const isScheduling = obstacle?.kind === "scheduling";
      const state = isScheduling ? obstacle.message : `${obstacle?.kind} on ${pod.spec?.nodeName}`;
      const deadline = deadlines.getOrInsertComputed(state, () => {
        if (isScheduling) logProgress(`waiting for a node for pod ${helper.name}: ${obstacle.message}`);
        return new Deadline(obstacle && !isScheduling ? obstacleSeconds : startSeconds);
      });
      if (deadline.left > 0) return false;
      throw failure(obstacle?.message ?? pod.status?.phase);
    },
  );
}

/** Deletes a helper pod if it exists, and waits until it is gone. @throws ClusterError */
export async function removeHelper({ name, cluster }: Helper): Promise<void> {
  const api = await connectApi(cluster);
  const pods = await api.list<V1Pod>(pathOf(cluster.namespace, "Pod"), { [labelKey.pod]: name });
  for (const { metadata } of pods) await deleteAndWait(api, pathOf(cluster.namespace, "Pod", metadata?.name));
}
