import type * as k8s from "@kubernetes/client-node";

/** The fields of an object returned by the API server. */
type Live = k8s.V1StatefulSet & k8s.V1Deployment & k8s.V1Job & k8s.V1PersistentVolumeClaim & k8s.V1Service;

/**
 * Describes the condition that an object is still waiting for, or returns undefined if it is ready.
 * @param binding the `volumeBindingMode` of a claim's storage class
 * @throws Error if the object can never become ready
 */
export function pendingCondition(object: k8s.KubernetesObject, binding?: string): string | undefined {
  const { kind, metadata, spec, status } = object as Live;
  const { "pulumi.com/skipAwait": skip, "pulumi.com/waitFor": waitFor } = metadata?.annotations ?? {};
  if (skip === "true") return undefined;
  if (waitFor !== undefined) return missingField(object, waitFor);
  const failed = status?.conditions?.find(
    (one) => (one.type === "Failed" && one.status === "True") || one.reason === "ProgressDeadlineExceeded",
  );
  if (failed) throw new Error(failed.message);
  switch (kind) {
    case "StatefulSet":
    case "Deployment": {
      if (status?.observedGeneration !== metadata?.generation) return "the controller to observe the change";
      const rolls = spec?.updateStrategy?.type !== "OnDelete";
      const counts = [status?.replicas, status?.readyReplicas, ...(rolls ? [status?.updatedReplicas] : [])];
      return counts.every((count = 0) => count === spec?.replicas)
        ? undefined
        : "the pods to be updated and ready";
    }
    case "Job":
      return status?.completionTime ? undefined : "the job to complete";
    case "PersistentVolumeClaim":
      return status?.phase === "Bound" || binding === "WaitForFirstConsumer"
        ? undefined
        : "a volume to be bound";
    default:
      return undefined;
  }
}

function missingField(object: object, waitFor: string): string | undefined {
  const path = /^jsonpath=\{\.([\w.]+)\}$/.exec(waitFor)?.[1];
  if (path === undefined)
    throw new Error(`waitFor ${waitFor} is not supported by the fallback provider: use jsonpath={.a.b}`);
  const found = path.split(".").reduce<unknown>((value, key) => Object(value)[key], object);
  return found === undefined ? path : undefined;
}
