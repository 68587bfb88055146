import { ClusterError } from "../../../runtime/kubernetes/errors.js";
import { labelKey } from "../../../runtime/stored-names.js";
import { readQuantity, sizeQuantity } from "../../../topology/kubernetes/quantity.js";
import { usageOf } from "../../../topology/kubernetes/usage.js";
import {
  fail,
  openReports,
  type PreflightReport,
  type PreflightRow,
  pass,
  renderReports,
  warn,
  withSubject,
  worst,
} from "../../preflight/report.js";
import type { Step } from "../../step.js";
import { checkGateway, checkNamespace, checkPermissions, checkVersion } from "./check-access.js";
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

/** Checks that there are enough nodes. Down or cordoned nodes are included, so that they do not block an update. */
function checkNodes(spec: ClusterCheckSpec, { nodes }: ClusterFacts): PreflightRow {
  const least = spec.spread === "required" ? spec.mostMembers : 1;
  const desired = `${least} or more`;
  if (nodes === "hidden") return warn("nodes", "no permission to list", desired, "verify this manually");
  const usable = nodes.filter((node) =>
    (node.spec?.taints ?? []).every(
      ({ key, value = "", effect }) =>
        effect === "PreferNoSchedule" || key.startsWith("node.kubernetes.io/") || spec.nodes[key] === value,
    ),
  );
  const found = String(usable.length);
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
    const needed = spec.needs[`requests.${what}`] ?? 0;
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

/** Checks that each quota has enough capacity for the network, in addition to other workloads. */
function checkQuotas(
  { needs, names, claims: planned }: ClusterCheckSpec,
  { quotas, pods, claims }: ClusterFacts,
): PreflightRow[] {
  // The stack's own usage excludes pods that will be removed, such as an old chaincode, because they keep using the
  // quota until the update ends.
  const ownUsage = usageOf(
    pods.flatMap(
      ({ metadata, spec }) => (names.includes(metadata?.labels?.[labelKey.pod] ?? "") && spec) || [],
    ),
    claims.flatMap(({ metadata, spec }) => (Object.hasOwn(planned, metadata?.name ?? "") && spec) || []),
  );
  // A quota with scopes may not apply to the stack's pods.
  const general = quotas.filter(({ spec }) => !spec?.scopes && !spec?.scopeSelector);
  return general.map(({ metadata, spec, status }) => {
    const short = Object.entries(spec?.hard ?? {}).flatMap(([what, hard]) => {
      const key = what.replace(/^(cpu|memory)$/, "requests.$1").replace("count/", "");
      const more = (needs[key] ?? 0) - (ownUsage[key] ?? 0);
      const needed = readQuantity(status?.used?.[what] ?? "0") + more;
      const exceeds = more > rounding && needed > readQuantity(hard) + rounding;
      return exceeds ? [{ found: `${what} ${hard}`, wanted: `${what} ${amount(what, needed)}` }] : [];
    });
    const all = (side: "found" | "wanted") => short.map((one) => one[side]).join(", ");
    return withSubject(
      metadata?.name ?? "",
      short.length === 0
        ? pass("quota", "sufficient", "enough capacity")
        : fail("quota", all("found"), all("wanted"), "raise the quota, or reduce the size of the network"),
    );
  });
}

/** Tolerance for rounding errors in sums of fractional CPUs. */
const rounding = 1e-6;

function amount(what: string, figure: number): string {
  return /memory|storage/.test(what)
    ? sizeQuantity(Math.ceil(figure / 1024 ** 2))
    : String(Number(figure.toFixed(3)));
}
