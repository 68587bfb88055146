import type { Api } from "../../../runtime/kubernetes/api.js";
import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import { pathOf, pathOfObject } from "../../../runtime/kubernetes/paths.js";
import { labelKey } from "../../../runtime/stored-names.js";
import { changedPaths, fieldManager } from "../../../topology/plan/kubernetes/as-applied.js";
import type { Manifest } from "../../../topology/plan/kubernetes/objects.js";
import { groupedBy } from "../../../topology/plan/services-on.js";

/** A planned object and the result of its dry run. */
export interface DryRun {
  /** The object as the API server would store it. If the dry run failed or was skipped: the object as planned. */
  readonly object: Manifest;
  /** The object that exists now. For a pod: its workload's current pod. */
  readonly live?: Manifest | undefined;
  /** The API server's reason for rejecting the object. */
  readonly refusal?: string;
  /** Set if the rejected object exists and the update would not change it. */
  readonly unchanged?: true;
}

/** Pairs planned objects with the existing ones. An existing claim keeps its storage class, which is immutable. */
export function withLive(planned: readonly Manifest[], existing: readonly Manifest[]): DryRun[] {
  return planned.map((object) => {
    const live = existing.find(
      ({ kind, metadata }) =>
        kind === object.kind &&
        (kind === "Pod" ? metadata.labels?.[labelKey.pod] : metadata.name) === object.metadata.name,
    );
    if (object.kind !== "PersistentVolumeClaim" || !live) return { object, live };
    const { storageClassName } = Object(live.spec);
    return { object: { ...object, spec: { ...object.spec, storageClassName } }, live };
  });
}

/**
 * Sends the objects to the API server as dry runs. After an object is rejected, the remaining objects of its kind are
 * skipped, because a webhook that is down makes each request slow.
 * @param namespace where to run them, which is not the stack's namespace if that does not exist yet
 * @throws ClusterError if the server is unreachable
 */
export async function dryRun(api: Api, planned: readonly DryRun[], namespace: string): Promise<DryRun[]> {
  const kinds = [...groupedBy(planned, ({ object }) => object.kind).values()].map(async (ofKind) => {
    const results: DryRun[] = [];
    for (const one of ofKind) {
      const skip = results.some(({ refusal, unchanged }) => refusal && !unchanged && !exceedsQuota(refusal));
      results.push(skip ? one : await dryRunOne(api, one, namespace));
    }
    return results;
  });
  return (await Promise.all(kinds)).flat();
}

/** Checks whether a refusal is for lack of quota. Quotas are the last admission check, so all others have passed. */
export const exceedsQuota = (refusal: string): boolean => refusal.includes("exceeded quota");

async function dryRunOne(api: Api, planned: DryRun, namespace: string): Promise<DryRun> {
  const { object, live } = planned;
  const { name, ...metadata } =
    object.kind === "Namespace" ? object.metadata : { ...object.metadata, namespace };
  const sent = { ...object, metadata: { ...metadata, name } };
  try {
    const admitted = await (object.kind === "Pod"
      ? api.send<Manifest>("POST", `${pathOf(namespace, "Pod")}?dryRun=All`, {
          ...object,
          metadata: { ...metadata, generateName: `${name}-` },
        })
      : api.send<Manifest>(
          "APPLY",
          `${pathOfObject(sent)}?dryRun=All&force=true&fieldManager=${fieldManager}`,
          sent,
        ));
    return { live, object: { ...admitted, metadata: { ...admitted.metadata, name } } };
  } catch (error) {
    if (!(error instanceof ClusterError) || error.status === undefined || error.status === 429) throw error;
    // Other checks report a missing namespace or a missing API.
    if (error.status === 404) return planned;
    // A running pod already counts against the quota.
    if (object.kind === "Pod" && live && exceedsQuota(error.message)) return planned;
    const refusal = error.reason;
    const same =
      live && object.kind !== "Pod" && changedPaths(comparable(object), comparable(live)).length === 0;
    return { ...planned, refusal, ...(same ? { unchanged: true } : {}) };
  }
}

/** Leaves out the content of a Secret, which is not known here, and adds the empty map that the API server omits. */
function comparable({ metadata, spec = {} }: Manifest): object {
  return { metadata: { annotations: {}, ...metadata }, spec };
}
