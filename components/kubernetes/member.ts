import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { serverOf } from "../../src/steps/gates/member.js";
import { podOf } from "../../src/topology/kubernetes/pods.js";
import { statefulSetSpec } from "../../src/topology/kubernetes/workloads.js";
import type { QuorumOptions } from "../deployment-target.js";
import type { DescribeMember } from "../quorum/member.js";
import { step } from "../step.js";
import { describePod, type PodContext } from "./pod.js";

/** Describes quorum members as StatefulSets. Update order per member: files, StatefulSet, deletion of the old pod. */
export function podMembers(around: PodContext, { material, sidecars = [] }: QuorumOptions): DescribeMember {
  const { plan, namespace, images } = around;
  return (service, parent, hooks) => {
    const pod = podOf(plan, service.server);
    const server = serverOf(plan, service);
    const { claims, hash, createDependencies: equip } = describePod(around, pod, material, { parent, hooks });
    return {
      server,
      spec: hash,
      volumes: claims,
      create({ after, held, guard, quorumStep: asking }) {
        // The hash is not enough: if a failed change is reverted, the gates' inputs are unchanged and no gate runs.
        const revision = new random.RandomId(
          `${pod.name}-revision`,
          { byteLength: 4, keepers: { hash } },
          { parent, dependsOn: after, ...(held ? { ignoreChanges: ["keepers"] } : {}) },
        );
        const workload = new k8s.apps.v1.StatefulSet(
          pod.name,
          {
            metadata: namespace.metadata(pod.name, pod.labels),
            spec: statefulSetSpec(plan, pod, images, hash),
          },
          namespace.options({ parent, hooks: guard.memberHooks, dependsOn: equip([revision]) }),
        );
        const id = pulumi.interpolate`${workload.metadata.uid}/${revision.hex}`;
        let resource: pulumi.Resource = step(
          `${service.name}-pod`,
          {
            ...asking("replace-pod", { member: service.name, pod: server, spec: hash, container: id }),
            previousResult: "in PULUMI_COMMAND_STDOUT",
          },
          { parent, dependsOn: [workload], hooks: guard.replacementHooks },
        );
        for (const { prove } of sidecars.filter((one) => one.service.belongsTo === service.name))
          resource = prove({ resource, id });
        return { resource, id };
      },
    };
  };
}
