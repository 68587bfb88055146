import type { KubernetesObject } from "@kubernetes/client-node";
import { withRuntime } from "../../runtime/create-runtime.js";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { recordsName, specAnnotation } from "../../runtime/kubernetes/names.js";
import { pathOf } from "../../runtime/kubernetes/paths.js";
import { deletePodAndWait, findPod, scale } from "../../runtime/kubernetes/pods.js";
import type { Pod } from "../../runtime/pod.js";
import { logProgress } from "../../runtime/scope.js";
import type { Action } from "../action.js";
import { type GateSecrets, withClient } from "../gates/client-port.js";
import { waitUntilMayStop } from "../gates/may-stop.js";
import { deadlineSeconds } from "../gates/member.js";
import { waitUntil } from "../gates/wait.js";
import { createUpLease, withLease } from "../records/lease.js";
import { isBootstrapping, readStoredState } from "../records/stored-state.js";
import type { GateQuorum } from "../specs.js";

/** A service whose StatefulSet was created or changed. */
export interface ReplacePodSpec {
  /** Absent for a service outside a quorum. */
  readonly quorum?: GateQuorum;
  readonly member: string;
  readonly pod: Pod;
  /** The spec hash that the member's pod must have in its annotation. */
  readonly spec: string;
  /** A unique ID of this change. It has the same purpose as the container ID on servers. */
  readonly container: string;
}

/**
 * Deletes a member's pod if its spec is outdated, so that the StatefulSet recreates it. The quorum is checked just
 * before the deletion, because an update may be resumed hours after its `ready` gate passed.
 */
export const replacePod: Action<ReplacePodSpec, GateSecrets, { readonly container: string }> = {
  run: ({ member, pod, spec, container, ...rest }, secrets, previous) =>
    withRuntime(async (runtime, connections) => {
      if (previous?.container === container) return { container };
      const quorum = rest.quorum && withClient(rest.quorum, secrets);
      const kept = quorum && (await readStoredState(quorum, connections));
      await waitUntilObserved(pod, quorum?.deadlineSeconds ?? deadlineSeconds);
      const { workload, pod: old } = await findPod(pod);
      if (old && old.metadata?.annotations?.[specAnnotation] !== spec) {
        const isUnmarked = kept && isBootstrapping(kept);
        if (!quorum || (isUnmarked && !(await isOlderThanRecords(pod, workload))))
          await deletePodAndWait(pod, old);
        else
          await withLease(
            createUpLease(quorum),
            connections,
            isUnmarked ? "give back" : "pass on",
            async () => {
              await waitUntilMayStop({ service: member, quorum }, runtime);
              await deletePodAndWait(pod, old);
            },
          );
      }
      if (workload?.spec?.replicas === 0) await scale(pod, 1);
      return { container };
    }),
};

/** Checks whether the records were recreated after a workload. Its quorum may then run without a bootstrap marker. */
async function isOlderThanRecords(
  { cluster }: Pod,
  workload: KubernetesObject | undefined,
): Promise<boolean> {
  const api = await connectApi(cluster);
  const records = await api.get<KubernetesObject>(pathOf(cluster.namespace, "ConfigMap", recordsName));
  const created = (object?: KubernetesObject) => new Date(object?.metadata?.creationTimestamp ?? 0);
  return created(workload) < created(records);
}

/** Waits until the StatefulSet controller has observed the change. Until then, it would recreate the old pod. */
function waitUntilObserved(pod: Pod, seconds: number): Promise<void> {
  return waitUntil({
    deadlineSeconds: seconds,
    logProgress: (line) => logProgress(`waiting ${line}`),
    async probe() {
      const { workload, pod: old } = await findPod(pod);
      if (!workload) throw new Error(`StatefulSet ${pod.name} is missing. Run pulumi up --refresh`);
      const observed = !old || workload.status?.observedGeneration === workload.metadata?.generation;
      return {
        unmet: observed
          ? []
          : [{ member: pod.name, condition: "the StatefulSet controller has not observed the change" }],
        restarts: {},
      };
    },
  });
}
