import type { KubernetesObject } from "@kubernetes/client-node";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { type ObjectKind, pathOf } from "../../runtime/kubernetes/paths.js";
import { labelKey } from "../../runtime/stored-names.js";
import { labelValue } from "../../topology/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/model/plan.js";
import type { Labelled } from "../operations/labelled.js";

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
