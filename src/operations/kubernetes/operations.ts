import type { V1PersistentVolumeClaim, V1Pod } from "@kubernetes/client-node";
import { deadlineSeconds } from "../../actions/gates/member.js";
import { waitUntil } from "../../actions/gates/wait.js";
import { leaveNamespace } from "../../actions/kubernetes/namespace.js";
import { checkCluster } from "../../actions/kubernetes/preflight/run.js";
import { clusterCheckSpec } from "../../actions/kubernetes/preflight/spec.js";
import { acceptInCluster } from "../../actions/kubernetes/stored-state.js";
import { connectApi } from "../../runtime/kubernetes/api.js";
import {
  describeTerminating,
  refuseTerminatingClaims,
  terminatingClaims,
} from "../../runtime/kubernetes/claims.js";
import { createHelper } from "../../runtime/kubernetes/helper-pod.js";
import { podLogText } from "../../runtime/kubernetes/logs.js";
import { objectName } from "../../runtime/kubernetes/names.js";
import { pathOf } from "../../runtime/kubernetes/paths.js";
import { containerIn, containerStatusIn } from "../../runtime/kubernetes/pod-state.js";
import { deleteAndWait, findPod, helperMetadata, workloadPath } from "../../runtime/kubernetes/pods.js";
import { noRecords, readRecords } from "../../runtime/kubernetes/records.js";
import { noLimit } from "../../runtime/limits.js";
import type { Pod } from "../../runtime/pod.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { StateExport } from "../../state/export.js";
import { networkOf, statusIn } from "../../state/status.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import { escapeDollars } from "../../topology/plan/kubernetes/containers.js";
import { configuredPodImages } from "../../topology/plan/kubernetes/images.js";
import { podOf, podsOf, volumeMiB } from "../../topology/plan/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { describeDeploymentTarget } from "../../topology/plan/placement/addresses.js";
import { UsageError } from "../errors.js";
import type { ServerImages } from "../inspect/images-read.js";
import { decidePurge } from "../recovery/purge-decision.js";
import type { RebuildDecision } from "../recovery/rebuild-decision.js";
import type { RetainedData, TargetOperations } from "../target-operations.js";
import { sizeText } from "../text/size.js";
import { table } from "../text/table.js";
import { clusterDrift } from "./drift.js";
import { inspectPods } from "./inspect.js";
import { findClaims, listStackObjects } from "./labelled.js";
import { measurePods } from "./stats.js";

/** Returns the operations for a stack on a cluster. */
export function clusterOperations(plan: ClusterPlan): TargetOperations {
  return {
    summary: () => podSummary(plan),
    preflight: async (_services, settings, network) => [
      await checkCluster(clusterCheckSpec(plan, configuredPodImages(settings.images), network)),
    ],
    async requireOwnership() {
      const reason = await checkNamespaceOwner(plan);
      if (reason !== undefined) throw new UsageError(reason);
    },
    stopWarnings: [],
    requireDurableVolumes: (services) => refuseTerminatingClaims(plan.cluster.target, podNames(services)),
    findings: async (services) =>
      (await Promise.all([claimFindings(plan, services), namespaceFindings(plan)])).flat(),
    inspect: (_connections, services, subjects) => inspectPods(plan.cluster, services, subjects),
    measure: async (services) => ({ stack: plan.stack, servers: [], ...(await measurePods(plan, services)) }),
    async listImages(services) {
      const { servers, unreachable } = await inspectPods(plan.cluster, services, []);
      const held = Object.entries(servers).map(([pod, { containers }]): [string, ServerImages] => {
        const ids = containers.filter(({ image }) => image).map(({ name, image }) => [name, image] as const);
        return [pod, { containers: new Map(ids), images: new Map() }];
      });
      return { held: new Map(held), unreachable };
    },
    detectDrift: (state) => clusterDrift(plan, state),
    findRetained: (_place, state) => findRetainedInCluster(plan, state),
    findVolumes: (_place, state) => findClaims(plan, state),
    // The containers of a pod stop and start together.
    separateSidecars: () => [],
    dropState: (service, { command }) =>
      runOneOffPod(podOf(plan, service.server), service.container, command),
    resetMember: ({ service, strategy }) => resetPodMember(plan, service.server, strategy),
    backup: async () => (await import("./backup.js")).clusterBackup(plan),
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
    process.stderr.write(
      `namespace ${cluster.namespace} and everything in it will also be deleted, unless it has other claims\n`,
    );
  return {
    decision: decidePurge(network, workloads, claims, [], [...statusIn(state).workloads.keys()]),
    workloadTypes: ["StatefulSet", "Deployment"],
    remove: async () =>
      network && leaveNamespace.run({ cluster, stack: plan.stack, network, data: "delete", createNamespace }),
  };
}

const podNames = (services: readonly PlannedService[]) => [...new Set(services.map(({ server }) => server))];

/** Returns a `status` finding for each PVC that is being deleted. */
async function claimFindings(
  { cluster }: ClusterPlan,
  services: readonly PlannedService[],
): Promise<StatusFinding[]> {
  try {
    const found = await terminatingClaims(cluster.target, podNames(services));
    return found.map((claim) => ({
      level: "bad",
      subject: claim.pod,
      message: describeTerminating(claim),
      alarm: "claim-terminating",
    }));
  } catch (error) {
    return [{ level: "unknown", subject: "volume claims", message: messageOf(error), alarm: "unreachable" }];
  }
}

/**
 * Runs a command once, in a copy of a stopped pod with its volumes, files and sidecars.
 * @throws Error with the last log lines when it fails
 */
async function runOneOffPod(stopped: Pod, container: string, command: readonly string[]): Promise<void> {
  const { cluster } = stopped;
  const api = await connectApi(cluster);
  const { workload } = await findPod(stopped);
  const { metadata, spec } = workload?.spec?.template ?? {};
  const main = containerIn(spec, container);
  if (!main) throw new Error(`${stopped.workload} ${stopped.name} is missing. Run pulumi up --refresh`);
  const name = `${stopped.name}-once`;
  // The owner reference ensures that a pod left by an interrupted run is deleted with the stack.
  const owner = {
    apiVersion: "apps/v1",
    kind: stopped.workload,
    name: stopped.name,
    uid: workload?.metadata?.uid,
  };
  const manifest = {
    metadata: { ...helperMetadata(name, metadata), ownerReferences: [owner] },
    spec: {
      ...spec,
      restartPolicy: "Never",
      containers: [
        { ...main, args: command.map(escapeDollars), readinessProbe: undefined, startupProbe: undefined },
      ],
    },
  };
  const path = await createHelper({ name, cluster }, () => manifest, [{}, {}]);
  try {
    await waitUntil({
      deadlineSeconds,
      logProgress: (line) => process.stderr.write(`waiting ${line}\n`),
      async probe() {
        const pod = await api.get<V1Pod>(path);
        const phase = pod?.status?.phase;
        // An injected sidecar may keep the pod running after the command has ended.
        const exitCode = containerStatusIn(pod, main.name)?.state?.terminated?.exitCode;
        if (exitCode === undefined ? phase === "Failed" : exitCode !== 0)
          throw new Error(`${name} failed:\n${await podLogText({ name, cluster }, main.name, { tail: 15 })}`);
        return {
          unmet: exitCode === 0 ? [] : [{ member: name, condition: phase ?? "absent" }],
          restarts: {},
          ...(phase === "Running" && { deadlineSeconds: noLimit }),
        };
      },
    });
  } finally {
    await deleteAndWait(api, path);
  }
}

/**
 * Returns an error message if the plan's namespace does not belong to this stack. Object names do not include the
 * stack name, so a copied stack file would otherwise target the original stack's pods.
 * @throws ClusterError
 */
async function checkNamespaceOwner({ stack, cluster }: ClusterPlan): Promise<string | undefined> {
  const holder = (await readRecords(cluster.target))?.stack;
  if (holder === undefined) return noRecords(cluster.target);
  return holder === stack
    ? undefined
    : `namespace ${cluster.target.namespace} belongs to stack ${holder}, not ${stack}. Correct cluster.namespace`;
}

/** Reports a namespace that this stack does not own. An unreachable cluster is ignored: it already has a finding. */
async function namespaceFindings(plan: ClusterPlan): Promise<StatusFinding[]> {
  const message = await checkNamespaceOwner(plan).catch(() => undefined);
  return message === undefined ? [] : [{ level: "bad", subject: "records", message }];
}

/**
 * Prepares a member's pod for a rebuild. Deletes the StatefulSet first, because the pod would otherwise restart with
 * its old keys as soon as the data loss is accepted. Also deletes the sidecars' PVCs, which hold only derived data and
 * would pin the pod to its current node.
 */
async function resetPodMember(
  plan: ClusterPlan,
  name: string,
  strategy: RebuildDecision["strategy"],
): Promise<void> {
  const pod = podOf(plan, name);
  const { main, sidecars, cluster } = pod;
  const api = await connectApi(cluster);
  await deleteAndWait(api, workloadPath(pod));
  for (const service of [...sidecars, main])
    for (const volume of service.volumes) {
      const path = pathOf(cluster.namespace, "PersistentVolumeClaim", objectName(volume.name));
      const lost = (await api.get<V1PersistentVolumeClaim>(path))?.status?.phase === "Lost";
      if (lost || service !== main || strategy === "delete and begin") await deleteAndWait(api, path);
    }
  await acceptInCluster(
    main.name,
    main.volumes.map((volume) => volume.name),
    cluster,
  );
}

const MiB = 1024 ** 2;

/** Formats the planned services and resource limits, one line per container. */
function podSummary(plan: ClusterPlan): string {
  const rows = podsOf(plan).flatMap(({ name, main, sidecars }) =>
    [main, ...sidecars].map((service) => [
      name,
      String(service.limits.cpus),
      sizeText(service.limits.memoryMiB * MiB),
      service.volumes.map(() => sizeText(volumeMiB(plan, service) * MiB)).join(" + ") || "-",
      service.name,
    ]),
  );
  const title = `stack ${plan.stack}, tier ${plan.tier}, data ${plan.data}: ${plan.services.length} services in ${describeDeploymentTarget(plan)}`;
  return [title, ...table([["pod", "cpus", "memory", "disk", "service"], ...rows], { indent: "  " })].join(
    "\n",
  );
}
