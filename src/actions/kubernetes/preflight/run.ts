import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import { logProgress, logWarning } from "../../../runtime/scope.js";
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
import { checkNodes } from "./check-nodes.js";
import { checkBalancerPorts, checkSharedPolicies } from "./check-platform.js";
import { checkAdmission, checkEgress, checkQuotas } from "./check-policies.js";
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
    ...checkSharedPolicies(spec, facts),
    ...(spec.policies ? [unprobed] : []),
    ...checkBalancerPorts(spec, facts),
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
