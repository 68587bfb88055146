import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import { type ClusterTarget, kubectlOf } from "../pod.js";
import { commandLine } from "../ssh/quote.js";
import { labelKey } from "../stored-names.js";
import { connectApi } from "./api.js";
import { ClusterError } from "./errors.js";
import { pathOf } from "./paths.js";

/** A deleted PersistentVolumeClaim that remains only because its pod uses it. */
export interface TerminatingClaim {
  readonly name: string;
  /** Name of the workload. */
  readonly pod: string;
  /** A command line that saves the data. */
  readonly remedy: string;
}

/** Returns the terminating PersistentVolumeClaims of these workloads. */
export function terminatingAmong(
  claims: readonly V1PersistentVolumeClaim[],
  cluster: ClusterTarget,
  pods: readonly string[],
): TerminatingClaim[] {
  const kubectl = (...words: string[]) => commandLine([...kubectlOf(cluster), ...words]);
  const patch = (volume: string, spec: object) =>
    kubectl("patch", "pv", volume, "-p", JSON.stringify({ spec }));
  return pods.flatMap((pod) => {
    const own = claims.flatMap(({ metadata, spec }) =>
      metadata?.deletionTimestamp && metadata.labels?.[labelKey.pod] === pod && spec?.volumeName
        ? { name: metadata.name ?? "", volume: spec.volumeName }
        : [],
    );
    // A claimRef without a UID reserves the volume for the next claim of the same name.
    const remedy = [
      ...own.map(({ volume }) => patch(volume, { persistentVolumeReclaimPolicy: "Retain" })),
      kubectl("delete", `pod/${pod}-0`, ...own.map(({ name }) => `pvc/${name}`), "--ignore-not-found"),
      ...own.map(({ volume }) => patch(volume, { claimRef: { uid: null, resourceVersion: null } })),
      "pulumi up --refresh",
    ].join(" && ");
    return own.map(({ name }) => ({ name, pod, remedy }));
  });
}

/** Queries the cluster for {@link terminatingAmong}. @throws ClusterError */
export async function terminatingClaims(
  cluster: ClusterTarget,
  pods: readonly string[],
): Promise<TerminatingClaim[]> {
  const api = await connectApi(cluster);
  return terminatingAmong(await api.list(pathOf(cluster.namespace, "PersistentVolumeClaim")), cluster, pods);
}

/** Describes the problem and its remedy on one line. */
export function describeTerminating({ name, pod, remedy }: TerminatingClaim): string {
  return `PersistentVolumeClaim ${name} is being deleted, and its data will be lost when pod ${pod}-0 terminates. To keep the data, run: ${remedy}`;
}

/** @throws ClusterError with the remedy if deleting one of these workloads' pods would also delete a PVC */
export async function refuseTerminatingClaims(
  cluster: ClusterTarget,
  pods: readonly string[],
): Promise<void> {
  const found = await terminatingClaims(cluster, pods);
  if (found.length > 0) throw new ClusterError(found.map(describeTerminating).join("\n"));
}
