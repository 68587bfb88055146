import { stringify } from "yaml";
import { fileKey } from "../kubernetes/containers.js";
import { writtenImages } from "../kubernetes/images.js";
import type { PlannedPod } from "../kubernetes/pods.js";
import { clientPort, policySpec, serviceSpec } from "../kubernetes/traffic.js";
import { claimSpec, podSpec } from "../kubernetes/workloads.js";
import type { ClusterPlan } from "../model/plan.js";
import { objectName } from "../placement/kubernetes.js";
import { fileText, type PlanSource } from "./server-file.js";

/** The first words of every pod's file. */
export const podFileMark = "# Plan of pod ";

/** One pod with the objects around it, as YAML for review. */
export function podFile({ images, files }: PlanSource, plan: ClusterPlan, pod: PlannedPod): string {
  const services = [...pod.companions, pod.main];
  const content = {
    address: pod.address,
    outside: clientPort(pod) && plan.cluster.outside,
    Service: serviceSpec(pod),
    NetworkPolicy: policySpec(pod),
    PersistentVolumeClaims: Object.fromEntries(
      services.flatMap((service) =>
        service.volumes.map(({ name }) => [objectName(name), claimSpec(plan, service)]),
      ),
    ),
    Secret: Object.fromEntries(
      services.flatMap((one) => one.files).map((file) => [fileKey(file), fileText(file)]),
    ),
    [pod.workload]: podSpec(plan, pod, writtenImages(images)),
  };
  const head = `${podFileMark}${pod.name}, stack ${plan.stack}, from ${files.join(" and ")}. Made by ./consortium plan.`;
  return `${head}\n${stringify(content, { lineWidth: 0, aliasDuplicateObjects: false })}`;
}
