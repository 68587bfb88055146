import { specAnnotation } from "../../hosts/kubernetes/names.js";
import { endPod, findPod, scale } from "../../hosts/kubernetes/pods.js";
import { Links } from "../../hosts/links.js";
import type { Pod } from "../../hosts/pod.js";
import { reachOver } from "../../hosts/reach-over.js";
import { type GateSecrets, withClient } from "../gates/client-port.js";
import { provedBefore } from "../gates/in-sync.js";
import { isBeingBorn, readKept, refuseHibernated } from "../gates/kept.js";
import { leaseOfUp, withLease } from "../gates/lease.js";
import { waitUntilStoppable } from "../gates/quorum-check.js";
import { waitUntil } from "../gates/wait.js";
import type { GateQuorum } from "../specs.js";
import type { Step } from "../step.js";

/** A member whose StatefulSet was created or changed. */
export interface ReplacePodSpec {
  readonly quorum: GateQuorum;
  readonly member: string;
  readonly pod: Pod;
  /** The hash that its pod must carry. */
  readonly spec: string;
  /** Distinguishes this change from all earlier ones. */
  readonly container: string;
}

/**
 * Deletes a member's pod if it is outdated, so that its StatefulSet recreates it. The quorum is checked immediately
 * before, because a run may resume hours after its ready gate.
 */
export const replacePod: Step<ReplacePodSpec, GateSecrets> = {
  run: ({ member, pod, spec, container, ...rest }, secrets) =>
    Links.during(async (links) => {
      if (provedBefore(container, process.env.PULUMI_COMMAND_STDOUT)) return { container };
      const quorum = withClient(rest.quorum, secrets);
      const kept = await readKept(quorum, links);
      refuseHibernated(quorum, kept);
      await untilObserved(pod, quorum.deadlineSeconds);
      const { workload, pod: old } = await findPod(pod);
      if (old && old.metadata?.annotations?.[specAnnotation] !== spec) {
        if (isBeingBorn(kept)) await endPod(pod, old);
        else
          await withLease(leaseOfUp(quorum), links, "pass on", async () => {
            await waitUntilStoppable(quorum, member, reachOver(links));
            await endPod(pod, old);
          });
      }
      if (workload?.spec?.replicas === 0) await scale(pod, 1);
      return { container };
    }),
};

/** Waits until the controller has observed the change. Before that, it would recreate the old pod. */
function untilObserved(pod: Pod, deadlineSeconds: number): Promise<void> {
  return waitUntil({
    deadlineSeconds,
    say: (line) => process.stderr.write(`waiting ${line}\n`),
    async look() {
      const { workload, pod: old } = await findPod(pod);
      if (!workload) throw new Error(`StatefulSet ${pod.name} is missing. Run pulumi up --refresh`);
      const seen = !old || workload.status?.observedGeneration === workload.metadata?.generation;
      return {
        unmet: seen
          ? []
          : [{ member: pod.name, condition: "the StatefulSet controller has not observed the change" }],
        restarts: {},
      };
    },
  });
}
