import type { V1PodSpec, V1Taint, V1Toleration } from "@kubernetes/client-node";
import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import { logProgress, logWarning } from "../../../runtime/scope.js";
import { labelKey } from "../../../runtime/stored-names.js";
import type { Manifest } from "../../../topology/plan/kubernetes/objects.js";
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
import { enforcesPolicies } from "./probe-policies.js";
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
    ...(spec.policies ? [unprobed] : []),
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
  Pick<ClusterCheckSpec, "objects"> & { readonly dockerConfig?: string },
  { readonly context: string; readonly enforcesPolicies?: true }
> = {
  async run(stored, { objects, dockerConfig }, previous) {
    const spec = { ...stored, objects };
    const { server, rows: all } = await checkCluster(spec, previous?.context);
    const rows = all.filter(({ check }) => check !== "network policies");
    let isEnforced = previous?.context === server && previous.enforcesPolicies;
    if (spec.policies && !isEnforced && worst([{ server, rows }]) !== "fail") {
      const otherwise = spec.policies === "required" && !previous ? fail : warn;
      const row = await checkEnforcement(spec, dockerConfig, otherwise);
      rows.push(row);
      isEnforced = row.verdict === "pass";
    }
    const open = openReports([{ server, rows }]);
    if (worst(open) === "fail")
      throw new Error(`${renderReports(open)}\nNothing was changed on the cluster.`);
    if (open.length > 0) logWarning(renderReports(open));
    return { context: server, ...(isEnforced && { enforcesPolicies: true }) };
  },
};

/** The probe creates pods, so only an update runs it. */
const unprobed: PreflightRow = {
  check: "network policies",
  verdict: "not checked",
  found: "needs two temporary pods",
  desired: "enforced",
  remedy: "pulumi up checks this before it creates anything of the network",
};

async function checkEnforcement(
  spec: ClusterCheckSpec,
  dockerConfig: string | undefined,
  otherwise: typeof fail,
): Promise<PreflightRow> {
  const { check, desired } = unprobed;
  logProgress("checking that the cluster enforces NetworkPolicies");
  try {
    if (await enforcesPolicies(spec, dockerConfig)) return pass(check, "enforced", desired);
    return otherwise(
      check,
      "not enforced, so any pod can call the network's internal ports",
      desired,
      "enable NetworkPolicies in the cluster's network plugin, or install one that enforces them, such as Calico or Cilium; remove any policy that allows all traffic in the namespace",
    );
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    return otherwise(
      check,
      `unknown: ${error.message}`,
      desired,
      "remove the cause, and run pulumi up again",
    );
  }
}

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
    const sizes = usable.map(({ status }) => readQuantity(status?.allocatable?.[what] ?? "0"));
    const requestOf = (some: readonly Manifest[]) => usageOf(some)[`requests.${what}`] ?? 0;
    const has = sizes.reduce((sum, size) => sum + size, 0);
    if (has < requestOf(pods))
      return warn(
        "nodes",
        `${what} ${amount(what, has)} in total`,
        amount(what, requestOf(pods)),
        "unless the cluster autoscales, add nodes or choose a smaller tier",
      );
    const groupOf = ({ metadata: { name, labels } }: Manifest) =>
      (spec.spread === "required" ? labels?.[labelKey.quorum] : undefined) ?? name;
    // Each pod of a group needs its own node, so the nth largest pod needs n nodes of its size.
    for (const group of groupedBy(pods, groupOf).values())
      for (const pod of group) {
        const size = requestOf([pod]);
        const needed = group.filter((other) => requestOf([other]) >= size).length;
        const fitting = sizes.filter((one) => one >= size).length;
        if (fitting < needed)
          return warn(
            "nodes",
            `${fitting} with ${what} ${amount(what, size)} for ${pod.metadata.name}`,
            `${needed} or more`,
            "unless the cluster autoscales, add larger nodes, choose a smaller tier, or lower the size in consortium:overrides",
          );
      }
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
