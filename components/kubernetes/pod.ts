import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { withoutDependency } from "../../src/program/outputs.js";
import { type Material, requireMaterial, secretEnvDigest } from "../../src/program/service/material.js";
import { changes } from "../../src/program/summary.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { objectName } from "../../src/runtime/kubernetes/names.js";
import type { StoredWorkload } from "../../src/state/workloads.js";
import { envKey, fileKey } from "../../src/topology/plan/kubernetes/containers.js";
import { claimLabels } from "../../src/topology/plan/kubernetes/objects.js";
import type { PlannedPod } from "../../src/topology/plan/kubernetes/pods.js";
import { policySpec, serviceSpec } from "../../src/topology/plan/kubernetes/traffic.js";
import { claimSpec, type PodImages, podSpec } from "../../src/topology/plan/kubernetes/workloads.js";
import type { ClusterPlan } from "../../src/topology/plan/model/plan.js";
import { contentOf } from "../docker/container.js";
import type { Namespace } from "./namespace.js";

/** Context shared by all pods of a stack. */
export interface PodContext {
  /** The hooks that silence a member before its pod is replaced. */
  readonly silence: readonly pulumi.ResourceHook[];
  /** The members that the update leaves unchanged. */
  readonly held: readonly string[];
  readonly plan: ClusterPlan;
  readonly namespace: Namespace;
  readonly images: PodImages;
  /** The secret environment values. */
  readonly secretEnv: Material;
  /** The certificate and key of the operations client. */
  readonly operations: Material;
  /** The Secrets that must exist before any pod: the operations client's, and any image pull Secret. */
  readonly secrets: readonly pulumi.Resource[];
  /** The workloads in the state, by pod name. */
  readonly stored: ReadonlyMap<string, StoredWorkload>;
}

/** A pod whose PersistentVolumeClaims are registered, but whose workload and other objects are not yet. */
export interface DescribedPod {
  readonly claims: readonly pulumi.Resource[];
  /** Hash of the pod's complete specification. */
  readonly hash: pulumi.Output<string>;
  /** Creates the pod's NetworkPolicy, Service and Secret after `after`. @returns the dependencies of the workload */
  createDependencies(after: pulumi.Input<pulumi.Input<pulumi.Resource>[]>): pulumi.Resource[];
}

/** Describes a pod. @param options resource options of its PersistentVolumeClaims */
export function describePod(
  { plan, namespace, images, secretEnv, operations, secrets, stored, held }: PodContext,
  pod: PlannedPod,
  material: Material,
  options: { readonly parent: pulumi.Resource; readonly hooks?: pulumi.ResourceHookBinding },
): DescribedPod {
  const { parent } = options;
  const services = [...pod.sidecars, pod.main];
  // Deleting the Pulumi resource retains the PVC. Only the teardown and `purge` delete data.
  const kept = {
    protect: plan.data === "keep",
    retainOnDelete: true,
    ignoreChanges: ["spec.storageClassName"],
  };
  const claims = services.flatMap((service) =>
    service.volumes.map(
      ({ name }) =>
        new k8s.core.v1.PersistentVolumeClaim(
          objectName(name),
          {
            metadata: namespace.metadata(objectName(name), claimLabels(pod, service)),
            spec: claimSpec(plan, service),
          },
          namespace.options({ ...options, ...kept }),
        ),
    ),
  );
  const files = services.flatMap((service) => service.files);
  const all = new Map([...material, ...operations]);
  const data = Object.fromEntries(
    files.map((file) => [
      fileKey(file),
      contentOf(file, all).apply((content) =>
        file.source.kind === "block" ? content : Buffer.from(content).toString("base64"),
      ),
    ]),
  );
  const variables = services.flatMap((service) =>
    Object.entries(service.secrets?.env ?? {}).map(([variable, name]) => [
      envKey(service, variable),
      requireMaterial(secretEnv, name, service.name).apply((value) => Buffer.from(value).toString("base64")),
    ]),
  );
  const hidden = services.flatMap((service) => secretEnvDigest(service, secretEnv));
  const annotations = Object.entries(pod.settings.podAnnotations);
  // The hash covers the PVCs' UIDs, so that the quorum's gate reruns and can reject a recreated PVC.
  // The hash is not secret, because it reveals nothing about high-entropy keys.
  const hash = pulumi.unsecret(
    pulumi
      .all([...Object.values(data), ...claims.map(({ metadata }) => metadata.uid), ...hidden])
      .apply((parts) =>
        sha256(JSON.stringify([pod.labels, podSpec(plan, pod, images), parts, ...annotations])).slice(0, 16),
      ),
  );
  void withoutDependency(hash).then((known) => {
    const running = stored.get(pod.name)?.spec;
    if (running === undefined) for (const { name } of services) changes.created.add(name);
    else if (running !== known && !held.includes(pod.main.name)) changes.restarted.add(pod.main.name);
  });
  const metadata = namespace.metadata(pod.name, pod.labels);
  return {
    claims,
    hash,
    createDependencies(after) {
      const opts = namespace.options({ parent, dependsOn: after });
      return [
        ...secrets,
        ...claims,
        new k8s.networking.v1.NetworkPolicy(
          pod.name,
          { metadata, spec: policySpec(plan.cluster, pod) },
          opts,
        ),
        new k8s.core.v1.Service(pod.name, { metadata, spec: serviceSpec(pod) }, opts),
        ...(files.length + variables.length > 0
          ? [
              new k8s.core.v1.Secret(
                pod.name,
                { metadata, data: { ...data, ...Object.fromEntries(variables) } },
                opts,
              ),
            ]
          : []),
      ];
    },
  };
}
