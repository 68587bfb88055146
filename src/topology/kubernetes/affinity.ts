import { labelKey } from "../../runtime/stored-names.js";
import type { PlannedCluster } from "../model/cluster.js";
import type { PlannedPod } from "./pods.js";

const node = "kubernetes.io/hostname";
const zone = "topology.kubernetes.io/zone";

const term = (topologyKey: string, key: string, value: string) => ({
  topologyKey,
  labelSelector: { matchLabels: { [key]: value } },
});

type Term = ReturnType<typeof term>;

const requiring = (one: Term) => ({ requiredDuringSchedulingIgnoredDuringExecution: [one] });

const preferring = (weight: number, ...terms: Term[]) => ({
  preferredDuringSchedulingIgnoredDuringExecution: terms.map((podAffinityTerm) => ({
    weight,
    podAffinityTerm,
  })),
});

/**
 * Returns a pod's affinity, so that a node failure affects at most one member of a quorum. Members run on separate
 * nodes. A dependent pod, such as a chaincode, runs on its member's node. Otherwise one node could host all chaincodes.
 */
export function affinityOf({ spread }: Pick<PlannedCluster, "spread">, { name, labels }: PlannedPod) {
  const { [labelKey.quorum]: quorum = name, [labelKey.serves]: served } = labels;
  if (served !== undefined) {
    const beside = term(node, labelKey.pod, served);
    return { podAffinity: spread === "required" ? requiring(beside) : preferring(100, beside) };
  }
  const [otherNode, otherZone] = [term(node, labelKey.quorum, quorum), term(zone, labelKey.quorum, quorum)];
  return {
    podAntiAffinity:
      spread === "required"
        ? { ...requiring(otherNode), ...preferring(100, otherZone) }
        : preferring(100, otherNode, otherZone),
    // A recreated member prefers the node of its dependent pods.
    podAffinity: preferring(50, term(node, labelKey.serves, name)),
  };
}
