import type { ImageSettings } from "../../config/schema.js";
import { yamlText } from "../../config/yaml/yaml-writer.js";
import { networkTypes } from "../networks.js";
import { configuredPodImages } from "./kubernetes/images.js";
import { podsOf } from "./kubernetes/pods.js";
import { exposureOf, policySpec, serviceSpec } from "./kubernetes/traffic.js";
import { claimSpec, podSpec } from "./kubernetes/workloads.js";
import { type ClusterPlan, hasCluster, type Plan } from "./model/plan.js";
import type { PlannedService } from "./model/service.js";

/**
 * Renders services as YAML, by name: the container or the Kubernetes objects, and the content of the files. Keys,
 * certificates and passwords appear by name only.
 */
export function renderServices(
  plan: Plan,
  images: ImageSettings,
  services: readonly PlannedService[],
): string {
  const rendered = services.map((service) => {
    const { name, files, properties: _, ...container } = service;
    const [uploads] = networkTypes.flatMap((network) => network.vendorPackage?.uploads(plan, service) ?? []);
    const contents = [...files, ...(uploads?.files ?? [])].map(({ path, mode, source }) => [
      path,
      source.kind === "text" ? { mode, content: source.text } : { mode, fromState: source.name },
    ]);
    const workload = hasCluster(plan) ? objectsOf(plan, images, service) : container;
    return [
      name,
      { ...workload, files: Object.fromEntries(contents), changedValues: uploads?.changedValues },
    ];
  });
  return yamlText(Object.fromEntries(rendered));
}

function objectsOf(plan: ClusterPlan, images: ImageSettings, service: PlannedService) {
  const pod = podsOf(plan).find(({ name }) => name === service.server);
  return (
    pod && {
      pod: pod.name,
      address: pod.address,
      outside: exposureOf(plan.cluster, pod),
      Service: serviceSpec(pod),
      NetworkPolicy: policySpec(plan.cluster, pod),
      ...(service.volumes.length > 0 && { PersistentVolumeClaim: claimSpec(plan, service) }),
      [pod.workload]: podSpec(plan, pod, configuredPodImages(images)),
    }
  );
}
