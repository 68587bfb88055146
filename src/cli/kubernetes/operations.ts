import { leaveNamespace } from "../../steps/kubernetes/namespace.js";
import { checkCluster } from "../../steps/kubernetes/preflight/run.js";
import { clusterCheckSpec } from "../../steps/kubernetes/preflight/spec.js";
import { configuredPodImages } from "../../topology/kubernetes/images.js";
import { podOf } from "../../topology/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/model/plan.js";
import { UsageError } from "../cli-command.js";
import type { ServerImages } from "../operations/images-read.js";
import { decidePurge, workloadsIn } from "../operations/purge-decision.js";
import { networkOf, type StateExport } from "../operations/state.js";
import { dropSeconds, type RetainedData, type TargetOperations } from "../target-operations.js";
import { claimFindings, requireClaims } from "./claims.js";
import { clusterDrift } from "./drift.js";
import { inspectPods } from "./inspect.js";
import { listStackObjects } from "./labelled.js";
import { runOneOffPod } from "./one-off-pod.js";
import { namespaceFindings, requireOwnNamespace } from "./own-namespace.js";
import { resetPodMember } from "./reset-member.js";
import { measurePods } from "./stats.js";
import { podSummary } from "./summary.js";

/** Returns the operations for a stack on a cluster. */
export function clusterOperations(plan: ClusterPlan): TargetOperations {
  return {
    summary: () => podSummary(plan),
    preflight: async (_services, settings, network) => [
      await checkCluster(clusterCheckSpec(plan, configuredPodImages(settings.images), network)),
    ],
    requireOwnership: () => requireOwnNamespace(plan),
    requireDurableVolumes: (services) => requireClaims(plan, services),
    findings: async (services) =>
      (await Promise.all([claimFindings(plan, services), namespaceFindings(plan)])).flat(),
    inspect: (_connections, services, subjects) => inspectPods(plan.cluster, services, subjects),
    measure: async (services) => ({ stack: plan.stack, servers: [], ...(await measurePods(plan, services)) }),
    async listImages(services) {
      const { servers, away } = await inspectPods(plan.cluster, services, []);
      const held = new Map<string, ServerImages>();
      for (const [pod, { containers }] of Object.entries(servers))
        held.set(pod, {
          containers: new Map(
            containers.filter(({ image }) => image).map(({ name, image }) => [name, image]),
          ),
          images: new Map(),
        });
      return { held, away };
    },
    async detectDrift({ state, missing }) {
      if (!state) throw new UsageError(`drift detection on a cluster requires the state, but ${missing}`);
      return clusterDrift(plan, state);
    },
    findRetained: (_place, state) => findRetainedInCluster(plan, state),
    // The containers of a pod stop and start together.
    separateSidecars: () => [],
    dropState: (service, { command }) => runOneOffPod(podOf(plan, service.server), command, dropSeconds),
    resetMember: ({ service, way }) => resetPodMember(plan, service.server, way),
  };
}

async function findRetainedInCluster(plan: ClusterPlan, state: StateExport): Promise<RetainedData> {
  const { target: cluster, createNamespace } = plan.cluster;
  const network = networkOf(state);
  const [workloads, claims] = await Promise.all([
    listStackObjects(plan, "StatefulSet", "Deployment"),
    listStackObjects(plan, "PersistentVolumeClaim"),
  ]);
  if (createNamespace)
    process.stderr.write(`namespace ${cluster.namespace} and everything in it will also be deleted\n`);
  return {
    decision: decidePurge(network, workloads, claims, [], workloadsIn(state)),
    remove: async () =>
      network &&
      leaveNamespace.run({ cluster, stack: plan.stack, network, data: "delete", createNamespace }, {}),
  };
}
