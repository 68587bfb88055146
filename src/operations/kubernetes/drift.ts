import type { KubernetesObject, V1StatefulSet } from "@kubernetes/client-node";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { terminatingClaims } from "../../runtime/kubernetes/claims.js";
import { recordsName } from "../../runtime/kubernetes/names.js";
import { pathOfObject } from "../../runtime/kubernetes/paths.js";
import { stateIn } from "../../runtime/kubernetes/pod-state.js";
import { findPod } from "../../runtime/kubernetes/pods.js";
import { readRecords } from "../../runtime/kubernetes/records.js";
import type { StateExport } from "../../state/export.js";
import { networkOf, statusIn } from "../../state/status.js";
import { notFromThisState } from "../../topology/health/drift/host.js";
import type { Drift } from "../../topology/health/drift/types.js";
import { driftedPaths } from "../../topology/plan/kubernetes/as-applied.js";
import { podsOf } from "../../topology/plan/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/plan/model/plan.js";
import type { TargetDrift } from "../command-hooks.js";
import { intendedStops } from "../stack/current-state.js";
import { listStackObjects } from "./labelled.js";

/** Compares a cluster with the objects in a state whose secrets are in plain text. @throws ClusterError */
export async function clusterDrift(plan: ClusterPlan, state: StateExport): Promise<TargetDrift> {
  const { target } = plan.cluster;
  const api = await connectApi(target);
  const drift: Drift[] = [];
  const running: string[] = [];
  const differs = (name: string, expected: string, found: string, remedy: string) =>
    drift.push({ server: target.context, kind: "object", name, expected, found, remedy });
  const applied = statusIn(state).clusterObjects;
  const records = await readRecords(target);
  const network = networkOf(state);
  if (records && records.network !== network) {
    differs(`ConfigMap ${recordsName}`, `network ${network}`, `network ${records.network}`, notFromThisState);
    // The objects belong to another state, so any other remedy would damage that network.
    return { drift, running, failedQueries: [], skippedChecks: [] };
  }
  if (!records)
    differs(
      `ConfigMap ${recordsName}`,
      "present",
      "missing",
      'see "Lost records" in docs/networks/kubernetes.md',
    );
  const podNames = plan.cluster.pods.map(({ name }) => name);
  for (const { name, remedy } of await terminatingClaims(target, podNames))
    differs(`PersistentVolumeClaim ${name}`, "bound", "being deleted", remedy);
  const intended = await intendedStops(plan, state);
  await Promise.all([
    ...applied.map(async ({ object, admitted }) => {
      const name = `${object.kind} ${object.metadata.name}`;
      const live = await api.get<KubernetesObject>(pathOfObject(object));
      const changed = live ? driftedPaths(object, admitted, live) : [];
      if (!live) differs(name, "present", "missing", "pulumi up --refresh");
      if (changed.length > 0)
        differs(
          name,
          "as applied",
          `changed ${changed.join(", ")}`,
          "pulumi up --refresh; remove added fields manually",
        );
    }),
    ...podsOf(plan).map(async (pod) => {
      const found = await findPod(pod);
      const { status } = stateIn(found, pod.main.container);
      const revision = found.pod?.metadata?.labels?.["controller-revision-hash"];
      if (status === "running") running.push(pod.main.name);
      if (status === "exited" && intended.length === 0)
        differs(`Pod ${pod.name}`, "running", "stopped", `npx consortium service start ${pod.main.name}`);
      if (revision && revision !== (found.workload as V1StatefulSet | undefined)?.status?.updateRevision)
        differs(
          `Pod ${pod.name}`,
          "current StatefulSet revision",
          "older revision",
          `pulumi up --refresh; if the drift remains, npx consortium service restart ${pod.main.name}`,
        );
    }),
  ]);
  const workloads = applied
    .map(({ object }) => object)
    .filter(({ kind }) => kind === "StatefulSet" || kind === "Deployment");
  for (const { name } of await listStackObjects(plan, "StatefulSet", "Deployment"))
    if (!workloads.some(({ metadata }) => metadata.name === name))
      differs(
        name,
        "absent",
        "a workload with the stack's label",
        "pulumi up adopts this workload if the stack file defines it; otherwise delete it",
      );
  return {
    drift,
    running,
    failedQueries: [],
    skippedChecks: intended,
  };
}
