import type { ObservedContainer } from "../../runtime/docker/container-state.js";
import { lastFailureEvent } from "../../runtime/kubernetes/events.js";
import { containerStatusIn, type FoundPod, stateIn } from "../../runtime/kubernetes/pod-state.js";
import { findPod } from "../../runtime/kubernetes/pods.js";
import { runInPod } from "../../runtime/kubernetes/streams.js";
import type { Pod } from "../../runtime/pod.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/quote.js";
import type { Observation, ObservedServer } from "../../topology/health/status/observed.js";
import type { PlannedCluster } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { servicesOn } from "../../topology/plan/services-on.js";
import {
  certificateFiles,
  type InspectionSubject,
  parseInspection,
  showMemory,
  spaceFunction,
} from "../inspect/server-inspection.js";

/** Seconds after which an unready container counts as unhealthy. Until then, its readiness probe may not have run. */
const probedSeconds = 40;

/** Inspects the containers and storage of these services' pods. Needs no permissions outside the namespace. */
export async function inspectPods(
  { target, pods }: PlannedCluster,
  services: readonly PlannedService[],
  subjects: readonly InspectionSubject[],
): Promise<Pick<Observation, "servers" | "unreachable" | "failedQueries">> {
  const failedQueries: string[] = [];
  const inside = (pod: Pod, service: PlannedService) =>
    inspectInsidePod(pod, service).catch((error: unknown) => {
      failedQueries.push(`disks of ${service.name}: ${messageOf(error)}`);
      return "";
    });
  try {
    const probes = pods
      .filter(({ name }) => servicesOn(services, name).length > 0)
      .map(async (pod): Promise<[string, ObservedServer]> => {
        const own = servicesOn(services, pod.name);
        const found = await findPod(pod);
        const containers = found.workload
          ? await Promise.all(own.map((one) => inspectPodContainer(pod, found, one)))
          : [];
        const storing = own.filter(
          ({ volumes }, index) => volumes.length > 0 && containers[index]?.status === "running",
        );
        const printed =
          subjects.length === 0 ? [] : await Promise.all(storing.map((one) => inside(pod, one)));
        return [pod.name, { ...parseInspection(printed.join("")), ...nodeOf(found), containers }];
      });
    return { servers: Object.fromEntries(await Promise.all(probes)), unreachable: {}, failedQueries };
  } catch (error) {
    return { servers: {}, unreachable: { [target.context]: messageOf(error) } };
  }
}

async function inspectPodContainer(
  { cluster }: Pod,
  found: FoundPod,
  { name, role, container }: PlannedService,
): Promise<ObservedContainer> {
  const observed = stateIn(found, container);
  const { status, obstacle: known } = observed;
  const { state, ready, imageID = "" } = containerStatusIn(found.pod, container) ?? {};
  const isStarting = status === "waiting" && !known && !found.pod?.metadata?.deletionTimestamp;
  const message = isStarting ? await lastFailureEvent(cluster, found) : undefined;
  const obstacle = message === undefined ? known : ({ kind: "create-failed", message } as const);
  const upSeconds = ageSeconds(state?.running?.startedAt);
  // A member's readiness also depends on the exporter. The probes of its quorum evaluate it.
  const isMember = found.pod?.spec?.containers.some((one) => one.name === container && one.startupProbe);
  const health = ready || isMember || upSeconds < probedSeconds ? "healthy" : "unhealthy";
  return {
    ...observed,
    name: container,
    service: name,
    role,
    image: imageID.replace(/^.*@/, ""),
    ...(obstacle ? { obstacle } : {}),
    ...(status === "running" ? { upSeconds, health } : {}),
  };
}

function nodeOf({ pod }: FoundPod): Pick<ObservedServer, "node" | "bootedSeconds"> {
  const node = pod?.spec?.nodeName;
  // The container runtime reports this reason for containers that it cannot find after a node reboot.
  const lost = pod?.status?.containerStatuses
    ?.map(({ lastState }) => lastState?.terminated)
    .find((one) => one?.reason === "Unknown");
  return {
    ...(node === undefined ? {} : { node }),
    ...(lost ? { bootedSeconds: ageSeconds(lost.finishedAt) } : {}),
  };
}

function ageSeconds(time: Date | undefined): number {
  return Math.max(0, Math.round((Date.now() - new Date(time ?? Date.now()).getTime()) / 1000));
}

/** Inspects disks, certificates and node memory. The output has the same format as on a server. */
async function inspectInsidePod(pod: Pod, service: PlannedService): Promise<string> {
  const script = [
    spaceFunction,
    showMemory,
    // Print the volume's own path, because `df` may report another mount of the same disk.
    ...service.volumes.map(
      ({ name, path }) =>
        `space ${quote(name)} ${quote(path)} | awk -v at=${quote(path)} '{ $NF = at; print }'`,
    ),
    ...certificateFiles([service]).map(
      ({ container, name, path }) =>
        `echo certificate ${container} ${quote(name)} "$(base64 < ${quote(path)} | tr -d '\\n')"`,
    ),
  ];
  return (await runInPod(pod, service.container, ["sh", "-c", script.join("\n")])).stdout;
}
