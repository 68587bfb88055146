import type {
  V1LabelSelector,
  V1LabelSelectorRequirement,
  V1NetworkPolicySpec,
  V1PodSpec,
  V1ResourceQuota,
} from "@kubernetes/client-node";
import { labelKey } from "../../../runtime/stored-names.js";
import type { Manifest } from "../../../topology/plan/kubernetes/objects.js";
import { readQuantity, sizeQuantity } from "../../../topology/plan/kubernetes/quantity.js";
import { usageName, usageOf } from "../../../topology/plan/kubernetes/usage.js";
import { fail, type PreflightRow, pass, warn, withSubject } from "../../preflight/report.js";
import { type DryRun, exceedsQuota } from "./dry-run.js";
import type { ClusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";

/** The setting that satisfies a refusal. The first pattern that matches `KIND: REASON` applies. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/exceeded quota/, "raise the quota, or reduce the size of the network"],
  [/failed calling webhook/, "ask the cluster administrator to restore the webhook"],
  [/status unknown for quota/, "wait until the cluster has computed the quota's usage"],
  [/error looking up service account/, "create the service account, or correct cluster.serviceAccount"],
  [/no PriorityClass with name/, "set cluster.priorityClass to a class from: kubectl get priorityclasses"],
  [
    /loadBalancerClass.*may not change/,
    "restore cluster.outside.class. To change it, remove cluster.outside in one update and add it in the next, which changes the addresses",
  ],
  [/spec\.tolerations/, "correct cluster.tolerations"],
  [/seLinuxOptions/, "set cluster.seLinuxLevel: cluster"],
  [/\blabels?\b/i, "add the label to cluster.labels"],
  [/^Pod:.*\bannotations?\b/is, "add the annotation to cluster.podAnnotations"],
  [/\bannotations?\b/i, "add the annotation to cluster.annotations"],
  [/runAsUser|fsGroup/, "set cluster.user to an allowed ID"],
  [/priority ?class/i, "set cluster.priorityClass"],
  [/service ?account/i, "set cluster.serviceAccount"],
  [/^PersistentVolumeClaim:/, "change cluster.disks or cluster.storageClass"],
  [/^(Service|TLSRoute):/, "change cluster.outside"],
  [
    /must specify limits\.cpu|cpu.*no limit is specified/i,
    "set cpuLimit for each role in overrides; see docs/guides/changes.md#set-resources-and-variables",
  ],
  [
    /\b(cpu|memory)\b/i,
    "change the tier, or override the role's resources; see docs/guides/changes.md#set-resources-and-variables",
  ],
];

/**
 * Returns a row for the first rejected object of each kind.
 * @param others the other rows. A refusal is left out if one of them already reports its cause
 */
export function checkAdmission(
  { dryRuns, namespace }: ClusterFacts,
  others: readonly PreflightRow[],
): PreflightRow[] {
  const failed = others.filter(({ verdict }) => verdict === "fail").map(({ check }) => check);
  if (failed.includes("namespace") || failed.includes("rights")) return [];
  const desired = "every object is admitted";
  const rows = new Map<string, PreflightRow>();
  for (const { object, refusal, unchanged } of dryRuns) {
    const { kind, metadata } = object;
    // Until the namespace exists, the dry runs use the namespace `default`, whose rules may differ.
    const isElsewhere = namespace === undefined && kind !== "Namespace";
    if (refusal === undefined || rows.get(kind)?.verdict === "fail") continue;
    if (exceedsQuota(refusal) && (isElsewhere || failed.includes("quota"))) continue;
    if (kind === "PersistentVolumeClaim" && failed.includes("volume size")) continue;
    const setting = remedies.find(([pattern]) => pattern.test(`${kind}: ${refusal}`))?.[1];
    const remedy =
      setting ?? "change the stack file to comply, or ask the cluster administrator for an exception";
    const found = isElsewhere ? `in namespace default: ${refusal}` : refusal;
    const row = (unchanged || isElsewhere ? warn : fail)("admission", found, desired, remedy);
    rows.set(kind, withSubject(`${kind} ${metadata.name}`, row));
  }
  const count = dryRuns.filter(({ refusal }) => refusal === undefined).length;
  const found = `${count} dry runs passed${namespace === undefined ? " in namespace default" : ""}`;
  return rows.size > 0 ? [...rows.values()] : [pass("admission", found, desired)];
}

/** Checks that each quota has enough capacity for the network, in addition to other workloads. */
export function checkQuotas({ quotas, dryRuns, classes }: ClusterFacts): PreflightRow[] {
  const isDefault = "storageclass.kubernetes.io/is-default-class";
  const defaultClass =
    classes === "hidden"
      ? undefined
      : classes.find(({ metadata }) => metadata?.annotations?.[isDefault] === "true");
  // A claim whose dry run failed has not been assigned the default class.
  const withClass = ({ object }: DryRun) => ({
    ...object,
    spec: { storageClassName: defaultClass?.metadata?.name, ...object.spec },
  });
  return quotas.map((quota) => {
    const { metadata, spec, status } = quota;
    const needs = usageOf(dryRuns.map(withClass).filter((one) => isCounted(quota, one)));
    // Objects that will be removed, such as an old chaincode, keep using the quota until the update ends.
    const own = usageOf(dryRuns.flatMap(({ live }) => live ?? []).filter((one) => isCounted(quota, one)));
    const short = Object.entries(spec?.hard ?? {}).flatMap(([what, hard]) => {
      const more = (needs[usageName(what)] ?? 0) - (own[usageName(what)] ?? 0);
      const needed = readQuantity(status?.used?.[what] ?? "0") + more;
      const exceeds = more > rounding && needed > readQuantity(hard) + rounding;
      return exceeds ? [{ found: `${what} ${hard}`, desired: `${what} ${amount(what, needed)}` }] : [];
    });
    const all = (side: "found" | "desired") => short.map((one) => one[side]).join(", ");
    const remedy = /services\.(loadbalancers|nodeports)/.test(all("found"))
      ? "raise the quota, or expose fewer services with cluster.outside.roles or cluster.outside.type: TLSRoute"
      : "raise the quota, or reduce the size of the network";
    return withSubject(
      metadata?.name ?? "",
      short.length === 0
        ? pass("quota", "sufficient", "enough capacity")
        : fail("quota", all("found"), all("desired"), remedy),
    );
  });
}

/** Checks whether an object counts against a quota. A quota with scopes counts only the pods in those scopes. */
function isCounted({ spec: quota }: V1ResourceQuota, { kind, spec }: Manifest): boolean {
  const scopes = [
    ...(quota?.scopes ?? []).map((scopeName) => ({ scopeName, operator: "Exists" })),
    ...(quota?.scopeSelector?.matchExpressions ?? []),
  ];
  const ofPod = { NotTerminating: "", NotBestEffort: "", PriorityClass: Object(spec).priorityClassName };
  return scopes.every(
    ({ scopeName, ...rest }) => kind === "Pod" && meets(ofPod, { key: scopeName, ...rest }),
  );
}

/** Tolerance for rounding errors in sums of fractional CPUs. */
const rounding = 1e-6;

/** Formats an amount of a resource. */
export function amount(what: string, figure: number): string {
  return /(memory|storage)$/.test(what)
    ? sizeQuantity(Math.ceil(figure / 1024 ** 2))
    : String(Number(figure.toFixed(3)));
}

/** Checks that other NetworkPolicies leave the pods their egress, and that injected sidecars have any. */
export function checkEgress(
  { objects }: ClusterCheckSpec,
  { existing, dryRuns }: ClusterFacts,
): PreflightRow[] {
  const desired = "DNS and the stack's pods";
  const restricting = (all: readonly Manifest[], { metadata }: Manifest) =>
    all.flatMap(({ kind, metadata: { name }, spec }) => {
      const { policyTypes = [], podSelector, egress = [] } = (spec ?? {}) as V1NetworkPolicySpec;
      const applies =
        kind === "NetworkPolicy" && policyTypes.includes("Egress") && selects(podSelector, metadata.labels);
      return applies ? [{ name, egress }] : [];
    });
  const foreign = existing.filter(({ metadata }) => metadata.labels?.[labelKey.network] === undefined);
  const containers = ({ spec }: Manifest) => {
    const { containers, initContainers = [] } = spec as V1PodSpec;
    return [...containers, ...initContainers].map(({ name }) => name);
  };
  const rows = dryRuns.flatMap(({ object: pod }) => {
    const planned = objects.find(
      ({ kind, metadata }) => kind === "Pod" && metadata.name === pod.metadata.name,
    );
    if (pod.kind !== "Pod" || !planned) return [];
    const [own] = restricting(objects, pod);
    const others = restricting(foreign, pod);
    // Rules for DNS alone do not let a pod reach anything.
    const open = others
      .flatMap(({ egress }) => egress)
      .filter(
        ({ ports = [] }) => ports.length === 0 || ports.some(({ port }) => !/^(53)+$|^dns/.test(`${port}`)),
      );
    if (!own) {
      if (others.length === 0 || open.some(({ to = [], ports = [] }) => to.length + ports.length === 0))
        return [];
      const found = `restricted by NetworkPolicy ${others.map(({ name }) => name).join(", ")}`;
      return [(open.length > 0 ? warn : fail)("egress", found, desired, "set cluster.restrictEgress: true")];
    }
    const injected = containers(pod).filter((name) => !containers(planned).includes(name));
    const hasExternal = own.egress.some(({ to = [] }) => to.some((peer) => !peer.podSelector));
    if (injected.length === 0 || hasExternal || open.length > 0) return [];
    const role = pod.metadata.labels?.[labelKey.role];
    return [
      withSubject(
        role ?? "",
        warn(
          "egress",
          `the injected container ${injected.join(", ")} cannot leave the namespace`,
          "the destinations of injected containers",
          `add its destinations to cluster.egress, or disable the injection with cluster.roles.${role}.labels`,
        ),
      ),
    ];
  });
  const distinct = [...new Map(rows.map((row) => [JSON.stringify(row), row])).values()];
  return distinct.length > 0 ? distinct : [pass("egress", "allowed", desired)];
}

type Labels = Readonly<Record<string, string | undefined>>;

function selects(
  { matchLabels = {}, matchExpressions = [] }: V1LabelSelector = {},
  labels: Labels = {},
): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every((one) => meets(labels, one))
  );
}

function meets(labels: Labels, { key, operator, values = [] }: V1LabelSelectorRequirement): boolean {
  const value = labels[key];
  const holds = value !== undefined && (operator.includes("Exist") || values.includes(value));
  return operator === "In" || operator === "Exists" ? holds : !holds;
}
