import { objectName, recordsName } from "../../../runtime/kubernetes/names.js";
import { operationsClient } from "../../../runtime/kubernetes/operations-port.js";
import { type ObjectHead, resources } from "../../../runtime/kubernetes/paths.js";
import { labelKey } from "../../../runtime/stored-names.js";
import type { ClusterPlan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { monitorName, monitorSpecs } from "./monitors.js";
import { labelValue, merged, type PlannedPod, podsOf } from "./pods.js";
import { exposureOf, policySpec, serviceSpec } from "./traffic.js";
import {
  budgetSpec,
  claimSpec,
  deploymentSpec,
  guestBudget,
  loginSecret,
  type PodImages,
  statefulSetSpec,
} from "./workloads.js";

type Texts = Readonly<Record<string, string>>;

/** A Kubernetes object. */
export interface Manifest extends ObjectHead {
  readonly apiVersion: string;
  readonly metadata: ObjectHead["metadata"] & { readonly labels?: Texts; readonly annotations?: Texts };
  readonly spec?: object;
}

/** Returns an object's metadata with the user's labels and annotations, but without the network's ID. */
export function metadataOf(
  { stack, cluster }: ClusterPlan,
  name: string,
  labels?: Texts,
  annotations?: Texts,
) {
  return {
    name,
    namespace: cluster.target.namespace,
    labels: { ...merged(cluster.labels), ...labels, [labelKey.stack]: labelValue(stack) },
    annotations: merged(cluster.annotations, annotations),
  };
}

/** Returns the labels of a service's PersistentVolumeClaims. */
export function claimLabels(pod: PlannedPod, { role }: PlannedService): Texts {
  return { ...pod.settings.labels, [labelKey.pod]: pod.name, [labelKey.role]: role };
}

/** The labels of a namespace that the stack creates. */
export const namespaceLabels = { "pod-security.kubernetes.io/enforce": "restricted" };

/**
 * Returns every object that the stack creates, and the pod of each workload, for dry runs. Secrets have no content, and
 * pod templates have no hash.
 * @param network the network's ID, if it has one yet
 */
export function objectsOf(plan: ClusterPlan, images: PodImages, network: string | undefined): Manifest[] {
  const object = (kind: Manifest["kind"], metadata: Manifest["metadata"], body: object = {}): Manifest => ({
    apiVersion: kind === "Namespace" ? "v1" : resources[kind][0],
    kind,
    metadata: { ...metadata, labels: { ...metadata.labels, [labelKey.network]: network ?? "0" } },
    ...body,
  });
  const budget = (name: string, spec: object) =>
    object("PodDisruptionBudget", metadataOf(plan, `consortium-${objectName(name)}`), { spec });
  const ofPod = (pod: PlannedPod): Manifest[] => {
    const services = [...pod.sidecars, pod.main];
    const metadata = metadataOf(plan, pod.name, pod.labels);
    const spec = (pod.workload === "StatefulSet" ? statefulSetSpec : deploymentSpec)(
      plan,
      pod,
      images,
      undefined,
    );
    const exposure = exposureOf(plan.cluster, pod);
    const guests = guestBudget(plan, pod.main);
    return [
      ...services.flatMap((service) =>
        service.volumes.map(({ name }) =>
          object("PersistentVolumeClaim", metadataOf(plan, objectName(name), claimLabels(pod, service)), {
            spec: claimSpec(plan, service),
          }),
        ),
      ),
      object("NetworkPolicy", metadata, { spec: policySpec(plan.cluster, pod) }),
      object("Service", metadata, { spec: serviceSpec(pod) }),
      ...(services.some(({ files, secrets }) => files.length + Object.keys(secrets?.env ?? {}).length > 0)
        ? [object("Secret", metadata)]
        : []),
      object(pod.workload, metadata, { spec }),
      {
        apiVersion: "v1",
        kind: "Pod",
        spec: spec.template.spec,
        metadata: {
          name: pod.name,
          namespace: metadata.namespace,
          labels: pod.labels,
          annotations: pod.settings.podAnnotations,
        },
      },
      ...(exposure
        ? [
            object(exposure.kind, metadataOf(plan, exposure.name, pod.labels, exposure.annotations), {
              spec: exposure.spec,
            }),
          ]
        : []),
      ...(guests ? [budget(guests.name, guests.spec)] : []),
    ];
  };
  const { namespace, ...ofNamespace } = metadataOf(plan, plan.cluster.target.namespace, namespaceLabels);
  const login = { type: "kubernetes.io/dockerconfigjson", data: { ".dockerconfigjson": btoa("{}") } };
  const { labels, annotations } = plan.cluster;
  return [
    ...(plan.cluster.createNamespace ? [object("Namespace", ofNamespace)] : []),
    object("ConfigMap", {
      name: recordsName,
      namespace,
      labels: merged(labels),
      annotations: merged(annotations),
    }),
    ...(images.login ? [object("Secret", metadataOf(plan, loginSecret), login)] : []),
    object("Secret", metadataOf(plan, operationsClient.secret)),
    ...podsOf(plan).flatMap(ofPod),
    ...(plan.monitoring ? [object("Secret", metadataOf(plan, monitorName))] : []),
    ...monitorSpecs(plan).map(({ kind, spec }) =>
      object(kind, metadataOf(plan, monitorName, plan.monitoring?.labels), { spec }),
    ),
    ...plan.quorums
      .filter(({ members }) => members.length > 1)
      .map((one) => budget(one.name, budgetSpec(one))),
  ];
}
