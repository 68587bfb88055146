/** Reads the containers and pods in a state, and describes the planned ones without their secrets. */

import { objectName, specAnnotation } from "../../runtime/kubernetes/names.js";
import { labelKey } from "../../runtime/stored-names.js";
import { appliedResources } from "../../state/applied.js";
import { hasOwnParent } from "../../state/component.js";
import type { StoredResource } from "../../state/stored-resource.js";
import { containerSpecV1 } from "../container-spec.js";
import { podsOf } from "../kubernetes/pods.js";
import { podSpec } from "../kubernetes/workloads.js";
import { hasCluster, type Plan } from "../model/plan.js";
import type { PlannedBridge } from "../model/server.js";
import type { PlannedService } from "../model/service.js";
import { byName } from "../names.js";
import type { Changes } from "./text.js";

/** A container or a pod in the state. */
export interface StoredWorkload {
  /** The name of its service, or of the pod. */
  readonly name: string;
  readonly hasData: boolean;
  /** The hash of the specification that it runs with. It covers secrets, so only the program can compute one. */
  readonly spec: string;
  /** When it got that specification, ISO 8601. Only an export has it. */
  readonly since: string | undefined;
  readonly resource: StoredResource;
}

type Entries = readonly Readonly<Record<string, string>>[];

/** Returns the workloads in a state by their resource names. */
export function storedWorkloads(state: readonly StoredResource[]): Map<string, StoredWorkload> {
  // The pod of a StatefulSet is replaced by a later step, which may have failed.
  const replaced = appliedResources<{ readonly pod: { readonly name: string }; readonly spec: string }>(
    state,
    "kubernetes:PodRevision",
  );
  const container = ({ name, created, outputs: { labels = [], volumes = [] } }: StoredResource) => {
    const labelOf = (key: string) => (labels as Entries).find(({ label }) => label === key)?.value;
    const hasData = (volumes as Entries).some(({ volumeName }) => volumeName);
    return {
      name: labelOf(labelKey.service) ?? name,
      hasData,
      spec: String(labelOf(labelKey.spec)),
      since: created,
    };
  };
  const pod = ({ name, type, modified, outputs }: StoredResource) => {
    const declared = String(Object(outputs.spec).template?.metadata?.annotations?.[specAnnotation]);
    const revision = replaced.find(({ spec }) => spec.pod.name === name);
    const since = state.find((one) => one.name === revision?.name)?.modified ?? modified;
    return { name, hasData: type.endsWith(":StatefulSet"), spec: revision?.spec.spec ?? declared, since };
  };
  return new Map(
    state
      .filter((one) => /:(Container|StatefulSet|Deployment)$/.test(one.type) && hasOwnParent(one))
      .map((one) => [
        one.name,
        { ...(one.type.endsWith(":Container") ? container : pod)(one), resource: one },
      ]),
  );
}

/** Returns the resource name of a service's container or pod. */
export const workloadName = (plan: Plan, { container, server }: PlannedService) =>
  plan.cluster ? server : container;

/** Returns the workloads that an update removes, sorted by name. */
export function removedWorkloads(plan: Plan, state: readonly StoredResource[]): Changes["removed"] {
  const planned = new Set(plan.services.map((one) => workloadName(plan, one)));
  return [...storedWorkloads(state)]
    .flatMap(([resource, { name, hasData }]) => (planned.has(resource) ? [] : { name, hasData }))
    .sort((a, b) => byName(a.name, b.name));
}

/** Returns the resource names of the volumes and claims that an update removes from the state. */
export function removedVolumes(plan: Plan, state: readonly StoredResource[]): string[] {
  const planned = plan.services
    .flatMap(({ volumes }) => volumes)
    .map(({ name, resource = name }) => (plan.cluster ? objectName(name) : resource));
  return state
    .filter(({ type, name }) => /:(Volume|PersistentVolumeClaim)$/.test(type) && !planned.includes(name))
    .map(({ name }) => name);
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
    ...{ command, memory: limits.memoryMiB },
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

/** Checks whether the state has this Docker network with a different subnet. */
export function changesSubnet(planned: PlannedBridge, state: readonly StoredResource[]): boolean {
  const stored = state.find(({ name }) => name === bridgeResource(planned));
  return stored !== undefined && !JSON.stringify(stored.outputs).includes(`"${planned.subnet}"`);
}
