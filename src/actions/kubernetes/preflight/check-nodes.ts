import type { V1Node, V1PodSpec, V1Taint, V1Toleration } from "@kubernetes/client-node";
import { labelKey } from "../../../runtime/stored-names.js";
import type { Manifest } from "../../../topology/plan/kubernetes/objects.js";
import { readQuantity } from "../../../topology/plan/kubernetes/quantity.js";
import { usageOf } from "../../../topology/plan/kubernetes/usage.js";
import { groupedBy } from "../../../topology/plan/services-on.js";
import { type PreflightRow, pass, warn } from "../../preflight/report.js";
import { amount } from "./check-policies.js";
import type { ClusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";

/** Kubernetes and the autoscalers taint a node while it starts, is down or is removed. No pod should tolerate that. */
const temporaryTaint = /^node\.(cloudprovider\.)?kubernetes\.io\/|karpenter|autoscaler/i;

/** Compares the present nodes with the pods. It only warns, because an autoscaler adds nodes once pods are pending. */
export function checkNodes(spec: ClusterCheckSpec, { nodes, dryRuns }: ClusterFacts): PreflightRow {
  const least = spec.spread === "required" ? spec.mostMembers : 1;
  const desired = `${least} or more`;
  if (nodes === "hidden") return warn("nodes", "no permission to list", desired, "verify this manually");
  const pods = dryRuns.map(({ object }) => object).filter(({ kind }) => kind === "Pod");
  // All pods have the same tolerations, including those that admission adds.
  const { tolerations = [] } = (pods[0]?.spec ?? {}) as V1PodSpec;
  const obstacles = nodes.map((node) =>
    (node.spec?.taints ?? []).filter(
      (taint) =>
        taint.effect !== "PreferNoSchedule" &&
        !temporaryTaint.test(taint.key) &&
        !tolerations.some((one) => tolerates(one, taint)),
    ),
  );
  const usable = nodes.filter((_, index) => obstacles[index]?.length === 0);
  const lack =
    usable.length < least
      ? { ...tooFew(spec, usable.length, obstacles), desired }
      : tooSmall(spec, usable, pods);
  if (!lack) return pass("nodes", String(usable.length), desired);
  const condition = pods.some(isColocated)
    ? "if the cluster autoscales, set cluster.colocate: preferred; otherwise"
    : "unless the cluster autoscales,";
  return warn("nodes", lack.found, lack.desired, `${condition} ${lack.remedy}`);
}

const isColocated = ({ spec }: Manifest) =>
  (spec as V1PodSpec).affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined;

/** @param obstacles each node's taints that the pods do not tolerate */
function tooFew({ nodes: selector }: ClusterCheckSpec, usable: number, obstacles: readonly V1Taint[][]) {
  // The taints that keep the most nodes away. The control plane's are named only if there are no others.
  const weight = (group: V1Taint[][]) => (group[0]?.[0]?.key.startsWith("node-role.") ? 0 : group.length);
  const [tainted = []] = [
    ...groupedBy(
      obstacles.filter((taints) => taints.length > 0),
      taintsText,
    ).values(),
  ].sort((one, other) => weight(other) - weight(one));
  if (!tainted[0]) {
    const isSelected = Object.keys(selector).length > 0;
    return { found: String(usable), remedy: `add nodes${isSelected ? ", or correct cluster.nodes" : ""}` };
  }
  const entries = tainted[0].map(
    ({ key, value, effect }) =>
      `{key: ${key}, ${value ? `value: "${value}"` : "operator: Exists"}, effect: ${effect}}`,
  );
  return {
    found: `${usable}, and ${tainted.length} with the taint ${taintsText(tainted[0])}`,
    remedy: `add nodes, or add to cluster.tolerations: ${entries.join(", ")}`,
  };
}

function tooSmall({ spread }: ClusterCheckSpec, nodes: readonly V1Node[], pods: readonly Manifest[]) {
  for (const what of ["cpu", "memory"]) {
    const sizes = nodes.map(({ status }) => readQuantity(status?.allocatable?.[what] ?? "0"));
    const requestOf = (some: readonly Manifest[]) => usageOf(some)[`requests.${what}`] ?? 0;
    const has = sizes.reduce((sum, size) => sum + size, 0);
    if (has < requestOf(pods))
      return {
        found: `${what} ${amount(what, has)} in total`,
        desired: amount(what, requestOf(pods)),
        remedy: "add nodes or choose a smaller tier",
      };
    const groupOf = ({ metadata: { name, labels } }: Manifest) =>
      (spread === "required" ? labels?.[labelKey.quorum] : undefined) ?? name;
    // Each pod of a group needs its own node, so the nth largest pod needs n nodes of its size.
    for (const group of groupedBy(pods, groupOf).values())
      for (const pod of group) {
        const size = requestOf([pod]);
        const needed = group.filter((other) => requestOf([other]) >= size).length;
        const fitting = sizes.filter((one) => one >= size).length;
        if (fitting < needed)
          return {
            found: `${fitting} with ${what} ${amount(what, size)} for ${pod.metadata.name}`,
            desired: `${needed} or more`,
            remedy: "add larger nodes, choose a smaller tier, or lower the size in consortium:overrides",
          };
      }
  }
  return undefined;
}

const taintsText = (taints: readonly V1Taint[]) =>
  taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ""}:${effect}`).join(", ");

function tolerates({ key, operator, value = "", effect }: V1Toleration, taint: V1Taint): boolean {
  return (
    (!key || key === taint.key) &&
    (!effect || effect === taint.effect) &&
    (operator === "Exists" || value === (taint.value ?? ""))
  );
}
