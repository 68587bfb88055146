import type { V1PodSpec, V1Taint, V1Toleration } from "@kubernetes/client-node";
import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import { logWarning } from "../../../runtime/scope.js";
import { readQuantity } from "../../../topology/plan/kubernetes/quantity.js";
import { usageOf } from "../../../topology/plan/kubernetes/usage.js";
import { groupedBy } from "../../../topology/plan/services-on.js";
import type { Action } from "../../action.js";
import {
  fail,
  openReports,
  type PreflightReport,
  type PreflightRow,
  pass,
  renderReports,
  warn,
  worst,
} from "../../preflight/report.js";
import {
  checkGateway,
  checkMonitors,
  checkNamespace,
  checkPermissions,
  checkPullSecrets,
  checkVersion,
} from "./check-access.js";
import { amount, checkAdmission, checkEgress, checkQuotas } from "./check-policies.js";
import { checkClass, checkSizes, checkTerminating } from "./check-storage.js";
import { type ClusterFacts, clusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";

/** Evaluates all cluster checks. */
export function evaluateCluster(spec: ClusterCheckSpec, facts: ClusterFacts): PreflightRow[] {
  const rows = [
    checkVersion(facts),
    checkNamespace(spec, facts),
    checkPermissions(facts),
    checkNodes(spec, facts),
    checkClass(spec, facts),
    ...checkSizes(spec, facts),
    ...checkTerminating(spec, facts),
    ...checkQuotas(facts),
    ...checkPullSecrets(spec, facts),
    ...checkEgress(spec, facts),
    ...checkGateway(spec, facts),
    ...checkMonitors(spec, facts),
  ];
  return [...rows, ...checkAdmission(facts, rows)];
}

/**
 * Queries a cluster and evaluates the result. An unreachable cluster yields a failed row.
 * @param before the kubeconfig context of the last run. If it has changed, the new cluster must hold the same network
 */
export async function checkCluster(
  spec: ClusterCheckSpec,
  before: string = spec.target.context,
): Promise<PreflightReport> {
  const server = spec.target.context;
  try {
    const facts = await clusterFacts(spec);
    if (before === server || facts.records) return { server, rows: evaluateCluster(spec, facts) };
    const desired = "the cluster that holds the network's data";
    const remedy = `set cluster.context back to ${before}`;
    return { server, rows: [fail("context", "the network is not in this cluster", desired, remedy)] };
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    const remedy = `try: kubectl --context ${server} version`;
    return { server, rows: [fail("context", error.message, "a reachable API server", remedy)] };
  }
}

/** Checks a cluster before anything on it is changed. Reports all findings in one table. */
export const clusterPreflight: Action<
  Omit<ClusterCheckSpec, "objects">,
  Pick<ClusterCheckSpec, "objects">,
  { readonly context: string }
> = {
  async run(spec, { objects }, previous) {
    const context = previous?.context;
    const open = openReports([await checkCluster({ ...spec, objects }, context)]);
    if (worst(open) === "fail")
      throw new Error(`${renderReports(open)}\nNothing was changed on the cluster.`);
    if (open.length > 0) logWarning(renderReports(open));
    return { context: spec.target.context };
  },
};

/** Checks that there are enough nodes. Down or cordoned nodes are included, so that they do not block an update. */
function checkNodes(spec: ClusterCheckSpec, { nodes, dryRuns }: ClusterFacts): PreflightRow {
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
        !taint.key.startsWith("node.kubernetes.io/") &&
        !tolerations.some((one) => tolerates(one, taint)),
    ),
  );
  const usable = nodes.filter((_, index) => obstacles[index]?.length === 0);
  const found = String(usable.length);
  // The taints that keep the most nodes away. The control plane's are named only if there are no others.
  const weight = (group: V1Taint[][]) => (group[0]?.[0]?.key.startsWith("node-role.") ? 0 : group.length);
  const [tainted = []] = [
    ...groupedBy(
      obstacles.filter((taints) => taints.length > 0),
      taintsText,
    ).values(),
  ].sort((one, other) => weight(other) - weight(one));
  if (usable.length < least && tainted[0]) {
    const entries = tainted[0].map(
      ({ key, value, effect }) =>
        `{key: ${key}, ${value ? `value: "${value}"` : "operator: Exists"}, effect: ${effect}}`,
    );
    return (spec.spread === "required" ? fail : warn)(
      "nodes",
      `${found}, and ${tainted.length} with the taint ${taintsText(tainted[0])}`,
      desired,
      `add nodes, or add to cluster.tolerations: ${entries.join(", ")}`,
    );
  }
  // A node pool may scale up from zero when pods are pending.
  if (usable.length === 0)
    return (spec.spread === "required" ? fail : warn)(
      "nodes",
      found,
      desired,
      "add nodes, or correct the labels in cluster.nodes",
    );
  if (usable.length < least)
    return fail(
      "nodes",
      found,
      desired,
      "add nodes, or set cluster.spread: preferred to let quorum members share a node",
    );
  for (const what of ["cpu", "memory"]) {
    const has = usable.reduce((sum, { status }) => sum + readQuantity(status?.allocatable?.[what] ?? "0"), 0);
    const needed = usageOf(pods)[`requests.${what}`] ?? 0;
    if (has < needed)
      return warn(
        "nodes",
        `${what} ${amount(what, has)} in total`,
        amount(what, needed),
        "unless the cluster autoscales, add nodes or choose a smaller tier",
      );
  }
  return pass("nodes", found, desired);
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
