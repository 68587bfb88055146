import { label } from "../../hosts/kubernetes/names.js";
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
 * Where a pod runs, so that a lost node takes one member of a quorum at most. Members keep apart. A pod that works for
 * a member shares its node: else one node could take the chaincodes of all peers.
 */
export function affinityOf({ spread }: Pick<PlannedCluster, "spread">, { name, labels }: PlannedPod) {
  const { [label.quorum]: quorum = name, [label.serves]: served } = labels;
  if (served !== undefined) {
    const beside = term(node, label.pod, served);
    return { podAffinity: spread === "required" ? requiring(beside) : preferring(100, beside) };
  }
  const [otherNode, otherZone] = [term(node, label.quorum, quorum), term(zone, label.quorum, quorum)];
  return {
    podAntiAffinity:
      spread === "required"
        ? { ...requiring(otherNode), ...preferring(100, otherZone) }
        : preferring(100, otherNode, otherZone),
    // A new pod of a member returns to those that work for it.
    podAffinity: preferring(50, term(node, label.serves, name)),
  };
}
