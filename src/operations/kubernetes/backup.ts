import { PassThrough } from "node:stream";
import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import { leaveNamespace } from "../../actions/kubernetes/namespace.js";
import { connectApi } from "../../runtime/kubernetes/api.js";
import { ClusterError } from "../../runtime/kubernetes/errors.js";
import { removeHelper, startHelper, untilRemoved } from "../../runtime/kubernetes/helper-pod.js";
import { objectName, pausedKey } from "../../runtime/kubernetes/names.js";
import { pathOf } from "../../runtime/kubernetes/paths.js";
import { containerIn } from "../../runtime/kubernetes/pod-state.js";
import { deletePodAndWait, findPod, helperMetadata, livePod } from "../../runtime/kubernetes/pods.js";
import { changeRecords, readRecords } from "../../runtime/kubernetes/records.js";
import { runInPod } from "../../runtime/kubernetes/streams.js";
import { scaled } from "../../runtime/limits.js";
import type { ClusterTarget, Pod } from "../../runtime/pod.js";
import { isPod } from "../../runtime/pod.js";
import type { Runtime } from "../../runtime/runtime.js";
import { labelKey } from "../../runtime/stored-names.js";
import { forgetCluster } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { jobDirectory, jobSuffix, resticImage } from "../../topology/plan/backup.js";
import { podOf } from "../../topology/plan/kubernetes/pods.js";
import { deploymentSpec } from "../../topology/plan/kubernetes/workloads.js";
import type { ClusterPlan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { UsageError } from "../errors.js";
import type { BackupOperations, JobPass, LocationFinding, ProbedLocation } from "../target-operations.js";
import { firstLine } from "../text/lines.js";
import { listStackObjects } from "./labelled.js";
import { withPodSandbox } from "./sandbox.js";

/** A pod that a killed command left keeps its volumes attached to its node for this long, or until restic ends. */
const lifetimeSeconds: Readonly<Record<JobPass, number>> = {
  running: 86_400,
  stopped: scaled(1800),
  restore: untilRemoved,
  copy: untilRemoved,
};

/** restic keeps the repository's index in memory. The request is small, because the pod must fit beside its service. */
const resources = { requests: { cpu: "10m", memory: "64Mi" }, limits: { cpu: "2", memory: "2Gi" } };

const jobName = (service: PlannedService) => service.server + jobSuffix(service);

/** Returns the backup operations for a stack on a cluster. */
export function clusterBackup(plan: ClusterPlan): BackupOperations {
  const { target } = plan.cluster;
  const removeJob = (service: PlannedService) => removeHelper({ name: jobName(service), cluster: target });
  return {
    async openJob(service, pass, state) {
      const helper = await startJob(plan, service, pass, state).catch(async (error: unknown) => {
        await removeJob(service).catch(() => {});
        throw error;
      });
      return {
        isRoot: false,
        run(script, options) {
          // Standard input stays open, because closing it ends the session on API servers before 1.30.
          const stdin = new PassThrough();
          stdin.write(`${script}\nexit\n`);
          return runInPod(helper, resticImage.name, ["sh", "-s"], { ...options, stdin });
        },
        close: () => removeJob(service),
      };
    },
    removeJob: (service) => removeJob(service).then(() => resume(podOf(plan, service.server))),
    withSelfRestart: (services, context, work) =>
      work({ ...context, runtime: pausing(context.runtime, services) }),
    withSandbox: (spec, _site, work) => withPodSandbox(plan, spec, work),
    probe: (states) => probeNamespaces(plan, states),
    // The namespace may also hold the user's objects, such as pull Secrets.
    discard: (network) =>
      leaveNamespace.run({
        cluster: target,
        stack: plan.stack,
        network,
        data: "delete",
        createNamespace: false,
      }),
    forgetAll: forgetCluster,
  };
}

/** Longer than a stop and the upload that follows it. */
const pauseSeconds = scaled(900);

/** Returns a runtime that stops these services by a pause in their init containers, which ends by itself. */
function pausing(runtime: Runtime, services: readonly PlannedService[]): Runtime {
  const paused = new Set<string>();
  return {
    async to(location) {
      const handle = await runtime.to(location);
      const pod = location.server;
      if (!isPod(pod) || services.every(({ server }) => server !== pod.name)) return handle;
      return {
        ...handle,
        async state() {
          const state = await handle.state();
          return paused.has(pod.name) && !["running", "restarting"].includes(state.status)
            ? { ...state, status: "exited" }
            : state;
        },
        async perform(action, target) {
          if (action !== "stop") return resume(pod).then(() => void paused.delete(pod.name));
          paused.add(pod.name);
          await changeRecords(pod.cluster, () => ({
            [pausedKey(pod.name)]: String(Math.ceil(Date.now() / 1000 + pauseSeconds)),
          }));
          await handle.perform("restart", target);
        },
      };
    },
  };
}

/** Ends a pod's pause. An init container reads the record only when it starts. */
async function resume(pod: Pod): Promise<void> {
  if (!(await readRecords(pod.cluster))?.[pausedKey(pod.name)]) return;
  await changeRecords(pod.cluster, () => ({ [pausedKey(pod.name)]: undefined }));
  const waiting = await livePod(pod);
  if (waiting?.status?.phase === "Pending") await deletePodAndWait(pod, waiting);
}

/** Starts a pod with the service's volumes, user and scheduling constraints. */
async function startJob(plan: ClusterPlan, service: PlannedService, pass: JobPass, state: StateExport) {
  const images = statusIn(state).preflight?.restic;
  if (!images) throw new UsageError("the stack has no restic image yet; run pulumi up");
  const own = podOf(plan, service.server);
  const api = await connectApi(own.cluster);
  const { workload, pod } = await findPod(own);
  if (pass === "restore" && (workload || pod?.metadata?.labels?.[labelKey.stack]))
    throw new ClusterError(`${own.workload} ${own.name} exists, so its volumes cannot be restored`);
  const claims = service.volumes.map(({ name }) => objectName(name));
  const owners = claims.map(async (name) => {
    const claim = await api.get<V1PersistentVolumeClaim>(
      pathOf(own.cluster.namespace, "PersistentVolumeClaim", name),
    );
    if (!claim) throw new ClusterError(`PersistentVolumeClaim ${name} is missing`);
    return { apiVersion: "v1", kind: "PersistentVolumeClaim", name, uid: claim.metadata?.uid };
  });
  const ofClaims = await Promise.all(owners);
  // A sandbox's claims are deleted only after their pods, so its Job must own those too.
  const ownerReferences = pod && !workload ? pod.metadata?.ownerReferences : ofClaims;
  const { metadata, spec } = deploymentSpec(
    plan,
    own,
    { login: images.login, of: () => images.image },
    "",
  ).template;
  const main = containerIn(spec, service.container);
  const helper = { ...own, name: jobName(service) };
  const { labels, ...head } = helperMetadata(helper.name, metadata);
  const directory = jobDirectory(service);
  // A new volume is provisioned where its first pod runs, so a restore needs the member's anti-affinity.
  const spreads = pass === "restore" || pass === "copy";
  const manifest = (size: unknown) => ({
    metadata: {
      ...head,
      ownerReferences,
      labels: {
        ...labels,
        [labelKey.role]: resticImage.name,
        [labelKey.quorum]: spreads ? own.labels[labelKey.quorum] : undefined,
      },
    },
    spec: {
      ...spec,
      nodeName: pod?.spec?.nodeName,
      securityContext: pod?.spec?.securityContext ?? spec.securityContext,
      affinity: spreads ? spec.affinity : undefined,
      restartPolicy: "Never",
      terminationGracePeriodSeconds: 1,
      initContainers: [],
      containers: [
        {
          name: resticImage.name,
          ...images.image,
          securityContext: main?.securityContext,
          resources: size,
          command: ["sh", "-c", `sleep ${lifetimeSeconds[pass]}; while pidof restic; do sleep 60; done`],
          env: [{ name: "HOME", value: "/tmp" }],
          workingDir: directory,
          volumeMounts: [
            { name: "scratch", mountPath: "/tmp" },
            ...claims.map((_, index) => ({
              name: `data-${index}`,
              mountPath: `${directory}/${index}`,
              subPath: "data",
              readOnly: !spreads,
            })),
          ],
        },
      ],
      volumes: [
        { name: "scratch", emptyDir: {} },
        ...claims.map((claimName, index) => ({
          name: `data-${index}`,
          persistentVolumeClaim: { claimName },
        })),
      ],
    },
  });
  await startHelper(helper, resticImage.name, manifest, [resources, main?.resources]);
  return helper;
}

async function probeNamespaces(plan: ClusterPlan, states: readonly StateExport[]): Promise<ProbedLocation[]> {
  const { target } = plan.cluster;
  const probe = async (cluster: ClusterTarget, planned: boolean): Promise<ProbedLocation> => {
    const location = { name: `namespace ${cluster.namespace}`, host: cluster.context, planned };
    try {
      const machine = (await connectApi(cluster)).config.getCurrentCluster()?.server ?? "";
      const owner = planned ? (await readRecords(cluster))?.stack : undefined;
      if (owner && owner !== plan.stack)
        return { ...location, machine, found: "unknown", reason: `it belongs to stack ${owner}` };
      const elsewhere = { ...plan, cluster: { ...plan.cluster, target: cluster } };
      const objects = await listStackObjects(elsewhere, "PersistentVolumeClaim", "StatefulSet");
      return { ...location, machine, found: objects.length > 0 ? "data" : "nothing" };
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      const found: LocationFinding["found"] = planned || error.status === 403 ? "unknown" : "unreachable";
      return { ...location, machine: "", found, reason: firstLine(error) };
    }
  };
  const former = states.flatMap((state) => statusIn(state).namespace ?? []);
  const contexts = new Map(former.map((spec) => [spec.cluster.context, spec.cluster]));
  return Promise.all([
    probe(target, true),
    ...[...contexts.values()].map((cluster): Promise<ProbedLocation> | ProbedLocation =>
      cluster.context === target.context
        ? // The context may have named another cluster then.
          {
            name: "the cluster of the backup",
            host: cluster.context,
            machine: "",
            planned: false,
            found: "unreachable",
            reason: "its context is reused",
          }
        : probe(cluster, false),
    ),
  ]);
}
