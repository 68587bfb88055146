/** Compares the planned containers, pods and volumes with the deployed ones, without their secrets. */

import { objectName } from "../../../runtime/kubernetes/names.js";
import type { Status } from "../../../state/status.js";
import { containerSpecV1 } from "../../plan/container-spec.js";
import { podsOf } from "../../plan/kubernetes/pods.js";
import { podSpec } from "../../plan/kubernetes/workloads.js";
import { hasCluster, type Plan, workloadName } from "../../plan/model/plan.js";
import type { PlannedBridge } from "../../plan/model/server.js";
import type { PlannedService } from "../../plan/model/service.js";
import { byName } from "../../plan/names.js";
import { indexBy } from "../../plan/services-on.js";
import type { Changes } from "./text.js";

/** Returns the workloads that an update removes, sorted by name. */
export function removedWorkloads(plan: Plan, status: Status): Changes["removed"] {
  const planned = new Set(plan.services.map((one) => workloadName(plan, one)));
  return [...status.workloads]
    .flatMap(([resource, { name, hasData }]) => (planned.has(resource) ? [] : { name, hasData }))
    .sort((a, b) => byName(a.name, b.name));
}

/** Returns the resource names of the volumes and claims that an update removes from the state. */
export function removedVolumes(plan: Plan, status: Status): string[] {
  const planned = plan.services
    .flatMap(({ volumes }) => volumes)
    .map(({ name, resource = name }) => (plan.cluster ? objectName(name) : resource));
  const kept = new Set(planned);
  return status.volumes.map(({ resource }) => resource).filter((name) => !kept.has(name));
}

/** The part that covers a whole container or pod. It is named only if no other part has changed. */
export const wholePart = "specification";

/**
 * Returns a function that lists the parts of a service whose change replaces it, apart from its image and the content of
 * its files. Their names are the reasons in the summary.
 */
export function specificationParts(
  plan: Plan,
  hasLogin: boolean,
): (service: PlannedService) => Record<string, unknown> {
  const named = (kind: string, values: object) =>
    Object.fromEntries(Object.entries(values).map(([name, value]) => [`${kind} ${name}`, value]));
  const common = ({ env, secrets, command, limits }: PlannedService) => ({
    ...named("variable", { ...env, ...secrets?.env }),
    command,
    memory: limits.memoryMiB,
  });
  if (!hasCluster(plan))
    return (service) => ({
      ...common(service),
      ...named("host entry", service.hosts),
      cpus: [service.limits.cpus, service.limits.cpuLimit],
      volumes: service.volumes.map(({ name }) => name),
      [wholePart]: containerSpecV1(service),
    });
  const pods = new Map(podsOf(plan).map((pod) => [pod.main.name, pod]));
  const images = { login: hasLogin, of: () => ({ image: "", imagePullPolicy: "Never" as const }) };
  return (service) => {
    const pod = pods.get(service.name);
    return {
      ...common(service),
      [wholePart]: pod && [pod.labels, podSpec(plan, pod, images), pod.settings.podAnnotations],
    };
  };
}

/** Returns the resource name of a Docker network. */
export const bridgeResource = ({ name, server }: PlannedBridge) => `${name}-on-${server}`;

const storedBridges = indexBy(({ resource }: Status["bridges"][number]) => resource);

/** Checks whether the state has this Docker network with a different subnet. */
export function changesSubnet(planned: PlannedBridge, status: Status): boolean {
  return storedBridges(status.bridges, bridgeResource(planned)).some(
    ({ subnet }) => subnet !== planned.subnet,
  );
}
