import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import {
  fail,
  openReports,
  type PreflightReport,
  type PreflightRow,
  renderReports,
  worst,
} from "../../preflight/report.js";
import type { Step } from "../../step.js";
import { checkGateway, checkNamespace, checkPermissions, checkVersion } from "./check-access.js";
import { checkNodes, checkQuotas } from "./check-capacity.js";
import { checkClass, checkSizes, checkTerminating } from "./check-storage.js";
import { type ClusterFacts, clusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";

/** Evaluates all cluster checks. */
export function evaluateCluster(spec: ClusterCheckSpec, facts: ClusterFacts): PreflightRow[] {
  return [
    checkVersion(facts),
    checkNamespace(spec, facts),
    ...checkPermissions(facts),
    checkNodes(spec, facts),
    checkClass(spec, facts),
    ...checkSizes(spec, facts),
    ...checkTerminating(spec, facts),
    ...checkQuotas(spec, facts),
    ...checkGateway(spec, facts),
  ];
}

/**
 * Queries a cluster and evaluates the result. An unreachable cluster yields a failed row.
 * @param before the context of the last run. If the context changed, the same network must exist in the new one
 */
export async function checkCluster(
  spec: ClusterCheckSpec,
  before: string = spec.target.context,
): Promise<PreflightReport> {
  const server = spec.target.context;
  try {
    const facts = await clusterFacts(spec);
    if (before === server || facts.records) return { server, rows: evaluateCluster(spec, facts) };
    return {
      server,
      rows: [
        fail(
          "context",
          "the network is not in this cluster",
          "the cluster that holds its data",
          `restore cluster.context: ${before}`,
        ),
      ],
    };
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    return {
      server,
      rows: [
        fail("context", error.message, "its API server responds", `try: kubectl --context ${server} version`),
      ],
    };
  }
}

/** Checks a cluster before anything on it is changed. Reports all findings in one table. */
export const clusterPreflight: Step<ClusterCheckSpec> = {
  async run(spec) {
    const { context } = JSON.parse(process.env.PULUMI_COMMAND_STDOUT || "{}") as {
      readonly context?: string;
    };
    const open = openReports([await checkCluster(spec, context)]);
    if (worst(open) === "fail")
      throw new Error(`${renderReports(open)}\nNothing was changed on the cluster.`);
    if (open.length > 0) process.stderr.write(`${renderReports(open)}\n`);
    return { context: spec.target.context };
  },
};
