/** Runs the copy of a pod on claims of its own. A Job without pods owns them, and expires unless this process renews it. */

import type { V1Job, V1OwnerReference, V1PodSpec, V1PodTemplateSpec } from "@kubernetes/client-node";
import { type Api, connectApi } from "../../runtime/kubernetes/api.js";
import { ClusterError, ignoring } from "../../runtime/kubernetes/errors.js";
import { removeHelper, startHelper, untilRemoved } from "../../runtime/kubernetes/helper-pod.js";
import { objectName } from "../../runtime/kubernetes/names.js";
import { type ObjectKind, pathOf } from "../../runtime/kubernetes/paths.js";
import { stateIn } from "../../runtime/kubernetes/pod-state.js";
import { deleteAndWait, findPod, helperMetadata, livePod } from "../../runtime/kubernetes/pods.js";
import { podServiceHandle } from "../../runtime/kubernetes/runtime.js";
import { forwardPort } from "../../runtime/kubernetes/streams.js";
import { scaled } from "../../runtime/limits.js";
import type { Pod } from "../../runtime/pod.js";
import { poll } from "../../runtime/poll.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { labelKey } from "../../runtime/stored-names.js";
import { copySuffix, isolatedPodSpec, plannedCommand } from "../../topology/plan/kubernetes/isolated-pod.js";
import { merged, podOf } from "../../topology/plan/kubernetes/pods.js";
import { claimSpec } from "../../topology/plan/kubernetes/workloads.js";
import type { ClusterPlan } from "../../topology/plan/model/plan.js";
import { podName } from "../../topology/plan/placement/kubernetes.js";
import type { Sandbox, SandboxSpec } from "../target-operations.js";

const heartbeatSeconds = scaled(15);
const expirySeconds = 6 * heartbeatSeconds;

/**
 * Runs `work` with empty claims for the services of one pod. The cluster removes the sandbox when `work` ends, or after six
 * missed heartbeats.
 * @throws ClusterError if the cluster has no room for the copy, or cannot remove it
 */
export async function withPodSandbox<T>(
  plan: ClusterPlan,
  { services }: SandboxSpec,
  work: (sandbox: Sandbox) => Promise<T>,
): Promise<T> {
  const deployed = podOf(plan, services[0]?.server ?? "");
  const { cluster, main } = deployed;
  const { metadata, spec } = (await findPod(deployed)).workload?.spec?.template ?? {};
  if (!spec) throw new ClusterError(`${main.name} has no StatefulSet to copy. Run npx consortium status`);
  const name = podName(deployed.name + copySuffix);
  const pod: Pod = { name, address: "127.0.0.1", workload: "StatefulSet", cluster };
  const copies = services.map((one) => ({
    ...one,
    server: name,
    volumes: one.volumes.map((volume) => ({ ...volume, name: volume.name + copySuffix })),
  }));
  const claims = copies.flatMap((copy) =>
    copy.volumes.map((volume) => ({ name: objectName(volume.name), spec: claimSpec(plan, copy) })),
  );
  const api = await connectApi(cluster);
  const path = (kind: ObjectKind, own?: string) => pathOf(cluster.namespace, kind, own);
  const removeContent = async () => {
    await removeHelper(pod);
    await api.remove(path("NetworkPolicy", name));
    for (const claim of claims) await deleteAndWait(api, path("PersistentVolumeClaim", claim.name));
  };
  const ofPod = helperMetadata(name, metadata);
  const ofOthers = { ...ofPod, annotations: merged(plan.cluster.annotations) };
  const idle = isolatedPodSpec(spec, services, () => ({ command: ["sleep", `${untilRemoved}`], args: [] }));

  const job = await createJob(api, pod, ofOthers, { metadata: ofPod, spec: idle });
  const run = (own: V1PodSpec) =>
    startHelper(pod, main.container, () => ({ metadata: { ...ofPod, ...job.owns }, spec: own }), [{}, {}]);
  try {
    await removeContent();
    const create = (kind: ObjectKind, own: { readonly name: string; readonly spec: object }) =>
      api
        .send("POST", path(kind), { metadata: { ...ofOthers, ...job.owns, name: own.name }, spec: own.spec })
        .catch(ignoring(409));
    const podSelector = { matchLabels: { [labelKey.pod]: name } };
    await create("NetworkPolicy", { name, spec: { podSelector, policyTypes: ["Ingress", "Egress"] } });
    for (const claim of claims) await create("PersistentVolumeClaim", claim);
    // This reserves the copy's memory before the download, and has the volumes provisioned where it fits.
    await run(idle);
    return await work({
      copies,
      locations: { cluster: { ...plan.cluster, pods: [pod] } },
      // A pod starts its sidecars itself.
      start: async (service) =>
        service.name === main.name ? run(isolatedPodSpec(spec, services, plannedCommand)) : undefined,
      to: async ({ container }) => handleOf(pod, container),
    });
  } finally {
    await job.remove();
    await removeContent();
  }
}

/** Creates the Job that owns a sandbox, after that of a killed command has expired, and renews it until it is removed. */
async function createJob(api: Api, { name, cluster }: Pod, metadata: object, template: V1PodTemplateSpec) {
  const path = pathOf(cluster.namespace, "Job", name);
  const spec = { parallelism: 0, activeDeadlineSeconds: expirySeconds, ttlSecondsAfterFinished: 0, template };
  const job = await poll(
    { pauseMs: 2000 },
    () => api.send<V1Job>("POST", pathOf(cluster.namespace, "Job"), { metadata, spec }).catch(ignoring(409)),
    (created, elapsedMs) => created !== undefined || elapsedMs > 2 * expirySeconds * 1000,
  );
  const uid = job?.metadata?.uid;
  if (!uid) throw new ClusterError(`another rehearsal is running in Job ${name}; wait for it`);
  const begun = performance.now();
  const renew = () => {
    const activeDeadlineSeconds = Math.ceil((performance.now() - begun) / 1000 + expirySeconds);
    // The next heartbeat tries again, and an expired sandbox is noticed by its pod's absence.
    api.send("PATCH", path, { metadata: { uid }, spec: { activeDeadlineSeconds } }).catch(() => {});
  };
  const heartbeat = setInterval(renew, heartbeatSeconds * 1000);
  const owner: V1OwnerReference = { apiVersion: "batch/v1", kind: "Job", name, uid };
  return {
    owns: { ownerReferences: [owner] },
    async remove(): Promise<void> {
      clearInterval(heartbeat);
      const left = await api.get<V1Job>(path);
      if (left?.metadata?.uid !== uid || left.metadata.deletionTimestamp)
        throw new ClusterError("the command stopped responding, so the sandbox was removed. Run it again");
      await deleteAndWait(api, path);
    },
  };
}

/** Returns the handle of a copy's container. All its connections end in that pod. */
function handleOf(pod: Pod, container: string): ServiceHandle {
  return {
    ...podServiceHandle(pod, container),
    dial: (_host, port) => forwardPort(pod, port),
    async state() {
      const found = await livePod(pod);
      const state = stateIn({ workload: {}, pod: found }, container);
      // None of this says anything about the backup.
      const isDeleted = !found || found.metadata?.deletionTimestamp;
      const reason = isDeleted ? "it was deleted" : (found.status?.reason ?? state.obstacle?.message);
      if (reason) throw new ClusterError(`pod ${pod.name} is not running: ${reason}. Run the command again`);
      return state;
    },
  };
}
