import type { KubernetesObject, V1Pod } from "@kubernetes/client-node";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { objectName } from "../../runtime/kubernetes/names.js";
import { type ObjectKind, pathOf } from "../../runtime/kubernetes/paths.js";
import { deleteAndWait } from "../../runtime/kubernetes/pods.js";
import { labelKey } from "../../runtime/stored-names.js";
import type { StateExport } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { labelValue } from "../../topology/plan/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/plan/model/plan.js";
import type { Labelled } from "../inspect/labelled.js";
import type { VolumeInventory } from "../target-operations.js";

/** Lists the objects of these kinds that have the stack's label. @throws ClusterError */
export async function listStackObjects(
  { stack, cluster: { target } }: ClusterPlan,
  ...kinds: readonly ObjectKind[]
): Promise<Labelled[]> {
  const api = await connectApi(target);
  const found = await Promise.all(
    kinds.map((kind) =>
      api.list<KubernetesObject>(pathOf(target.namespace, kind), { [labelKey.stack]: labelValue(stack) }),
    ),
  );
  return found.flat().map(({ metadata: { name = "", labels = {} } = {} }) => ({
    server: target.context,
    name,
    network: labels[labelKey.network],
    role: labels[labelKey.role],
  }));
}

/** Lists the stack's PersistentVolumeClaims. @throws ClusterError */
export async function findClaims(plan: ClusterPlan, state: StateExport): Promise<VolumeInventory> {
  const { target } = plan.cluster;
  const api = await connectApi(target);
  const [claims, pods] = await Promise.all([
    listStackObjects(plan, "PersistentVolumeClaim"),
    api.list<V1Pod>(pathOf(target.namespace, "Pod")),
  ]);
  const assigned = new Set([
    ...plan.services.flatMap(({ volumes }) => volumes.map(({ name }) => objectName(name))),
    ...statusIn(state).volumes.map(({ name }) => name),
  ]);
  const mounted = new Set(
    pods.flatMap(({ spec }) => spec?.volumes ?? []).map((one) => one.persistentVolumeClaim?.claimName),
  );
  return {
    skipped: [],
    volumes: claims.map((one) => ({
      ...one,
      assigned: assigned.has(one.name),
      mounted: mounted.has(one.name),
    })),
    remove: (volumes) =>
      Promise.all(
        volumes.map(({ name }) =>
          deleteAndWait(api, pathOf(target.namespace, "PersistentVolumeClaim", name)),
        ),
      ),
  };
}
