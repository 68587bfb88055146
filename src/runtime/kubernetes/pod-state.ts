import type {
  V1Container,
  V1ContainerStatus,
  V1Deployment,
  V1Pod,
  V1PodSpec,
  V1StatefulSet,
} from "@kubernetes/client-node";
import type { ContainerState, WaitingReason } from "../docker/container-state.js";
import { emptiedStatus, initContainerName, specAnnotation } from "./names.js";

/** A workload and its pod, if they exist. */
export interface FoundPod {
  readonly workload?: V1StatefulSet | V1Deployment | undefined;
  readonly pod?: V1Pod | undefined;
}

/** Returns a workload's newest pod, preferring pods that are not terminating. */
export function newestOf(pods: readonly V1Pod[]): V1Pod | undefined {
  const rank = ({ metadata }: V1Pod) =>
    metadata?.deletionTimestamp ? 0 : new Date(metadata?.creationTimestamp ?? 0).getTime();
  return [...pods].sort((one, other) => rank(other) - rank(one))[0];
}

/** Returns the named container, or else the first. A webhook may have put its own container first. */
export function containerIn(spec: V1PodSpec | undefined, name: string | undefined): V1Container | undefined {
  return spec?.containers.find((one) => one.name === name) ?? spec?.containers[0];
}

/** Returns the last reported status of a container, sidecar or init container. */
export function containerStatusIn(pod: V1Pod | undefined, container: string): V1ContainerStatus | undefined {
  return statusesOf(pod).find(({ name }) => name === container);
}

/** Returns the state of a pod's container, mapped to the Docker states that gates use. */
export function stateIn({ workload, pod }: FoundPod, container: string): ContainerState {
  if (!workload) return { status: "absent", restarts: 0 };
  const spec = (pod ?? workload.spec?.template)?.metadata?.annotations?.[specAnnotation];
  const own = containerStatusIn(pod, container);
  const ended = own?.state?.terminated ?? own?.lastState?.terminated;
  const known = { restarts: own?.restartCount ?? 0, ...(spec === undefined ? {} : { spec }) };
  if (workload.spec?.replicas === 0) return { ...known, status: "exited" };
  const obstacle = pod && waitingReasonOf(pod);
  if (obstacle) return { ...known, status: obstacle.kind === "node-down" ? "unknown" : "waiting", obstacle };
  // A Deployment's old pod runs until the new one is ready. Gates wait for the new one.
  const outdated =
    workload.kind === "Deployment" &&
    spec !== workload.spec?.template.metadata?.annotations?.[specAnnotation];
  if (outdated || pod?.metadata?.deletionTimestamp) return { ...known, status: "waiting" };
  const memory = ended?.reason === "OOMKilled" ? { outOfMemory: true as const } : {};
  if (own?.state?.running) return { ...known, ...memory, status: "running" };
  return ended
    ? { ...known, ...memory, status: "restarting", exitCode: ended.exitCode }
    : { ...known, status: "waiting" };
}

const colocationRemedy =
  "It needs the node of the service that calls it. If that node is full, set cluster.colocate: preferred";

/** Returns the reason why a pod cannot run, if the cluster reports one. */
export function waitingReasonOf(pod: V1Pod): WaitingReason | undefined {
  const condition = (desired: string) => pod.status?.conditions?.find(({ type }) => type === desired);
  const scheduled = condition("PodScheduled");
  if (scheduled?.status === "False") {
    const message = scheduled.message?.split(" preemption:")[0] ?? "";
    const isColocated = pod.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    return {
      kind: /persistentvolumeclaim "\S+" not found/.test(message) ? "create-failed" : "scheduling",
      message: isColocated ? `${message} ${colocationRemedy}` : message,
    };
  }
  // On an unreachable node, the control plane sets only `Ready` to false. The rest of the status is stale.
  if (
    condition("Ready")?.status === "False" &&
    !condition("Ready")?.reason &&
    condition("ContainersReady")?.status === "True"
  )
    return { kind: "node-down", message: `node ${pod.spec?.nodeName} is not ready` };
  return statusesOf(pod)
    .map(containerWaitingReason)
    .find((one) => one !== undefined);
}

function containerWaitingReason({ name, state, lastState }: V1ContainerStatus): WaitingReason | undefined {
  const { reason = "", message } = state?.waiting ?? {};
  const says = `${reason}: ${message}`;
  if (reason.includes("Image")) return { kind: "image-pull", message: says };
  if (/^(Create|Run)Container.*Error$/.test(reason)) return { kind: "create-failed", message: says };
  const ended = state?.terminated ?? (state?.waiting && lastState?.terminated);
  if (ended?.reason === "StartError") return { kind: "create-failed", message: `${name}: ${ended.message}` };
  if (!name.startsWith(initContainerName("")) || !ended?.exitCode) return undefined;
  return ended.exitCode === emptiedStatus
    ? {
        kind: "volume-emptied",
        message: "the data volume previously held data and is now empty; see npx consortium recover node",
      }
    : { kind: "create-failed", message: `${name} exited with status ${ended.exitCode}` };
}

function statusesOf(pod: V1Pod | undefined): V1ContainerStatus[] {
  return [...(pod?.status?.initContainerStatuses ?? []), ...(pod?.status?.containerStatuses ?? [])];
}
