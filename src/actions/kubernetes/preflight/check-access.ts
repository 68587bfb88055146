import type { KubernetesObject } from "@kubernetes/client-node";
import { labelKey } from "../../../runtime/stored-names.js";
import { fail, type PreflightRow, pass, warn, withSubject } from "../../preflight/report.js";
import type { ClusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";
import { usesMonitors } from "./spec.js";

/** The oldest supported and the tested minor version. Sidecars need 1.29; closing stdin over WebSockets needs 1.30. */
const minors = { oldest: 30, run: 34 };

/** Checks that the Kubernetes version is supported. */
export function checkVersion({ version }: Pick<ClusterFacts, "version">): PreflightRow {
  const minor = Number(/^v1\.(\d+)/.exec(version)?.[1]);
  const desired = `1.${minors.run}`;
  if (minor < minors.oldest)
    return fail("kubernetes", version, `1.${minors.oldest} or later`, "upgrade the cluster");
  if (minor === minors.run) return pass("kubernetes", version, desired);
  return warn("kubernetes", version, desired, "deploy a trial stack first, because this version is untested");
}

/** Checks that the namespace is available to this network. */
export function checkNamespace(spec: ClusterCheckSpec, facts: ClusterFacts): PreflightRow {
  const { namespace, records } = facts;
  const name = spec.target.namespace;
  const desired = "available to this network";
  const refuse = (found: string, remedy: string) => fail("namespace", found, desired, remedy);
  const isManaged = ({ metadata }: KubernetesObject) =>
    spec.network !== undefined && metadata?.labels?.[labelKey.network] === spec.network;
  if (records && records.network !== spec.network)
    return refuse(
      `${name} holds network ${records.network} of stack ${records.stack}`,
      "set a different cluster.namespace, or use the Pulumi state that created that network",
    );
  if (namespace === undefined)
    return spec.createNamespace
      ? pass("namespace", `${name} will be created`, desired)
      : refuse(`no namespace ${name}`, "create the namespace, or set cluster.createNamespace: true");
  if (namespace !== "hidden" && namespace.metadata?.deletionTimestamp)
    return refuse(`${name} is being deleted`, "wait until the deletion has finished");
  if (spec.createNamespace && (namespace === "hidden" || !isManaged(namespace)))
    return refuse(
      `${name} is not managed by this stack`,
      "remove cluster.createNamespace, or set a different cluster.namespace",
    );
  // A controller creates the pods, without the network's label. The records were checked above.
  const taken = facts.dryRuns
    .flatMap(({ live }) =>
      live && !["Pod", "ConfigMap"].includes(live.kind) && !isManaged(live) ? live : [],
    )
    .map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  if (taken.length === 0) return pass("namespace", name, desired);
  const restored = records
    ? `; if they hold restored data of this network, label them ${labelKey.network}=${spec.network}`
    : "";
  return refuse(
    `not managed by this stack: ${taken.join(", ")}`,
    `delete these objects, or set a different cluster.namespace${restored}`,
  );
}

/** Checks that the operator has all required RBAC permissions. */
export function checkPermissions({ denied }: ClusterFacts): PreflightRow {
  const desired = "the permissions of the edit role";
  if (denied.length === 0) return pass("rights", "all required permissions", desired);
  const found = `cannot ${denied.slice(0, 3).join(", ")}${denied.length > 3 ? ` and ${denied.length - 3} more` : ""}`;
  const remedy =
    "request the missing permissions from the cluster administrator; see docs/networks/kubernetes.md";
  return fail("rights", found, desired, remedy);
}

/** Returns a row for each of the user's pull Secrets. Kubernetes admits a pod whose pull Secret is missing. */
export function checkPullSecrets(
  { pullSecrets, target }: ClusterCheckSpec,
  { existing, denied, namespace }: ClusterFacts,
): PreflightRow[] {
  if (denied.length > 0) return [];
  return pullSecrets.map((name) => {
    const secret = existing.find(({ kind, metadata }) => kind === "Secret" && metadata.name === name);
    const found = secret ? String(Object(secret).type) : "missing";
    const desired = "kubernetes.io/dockerconfigjson";
    const remedy = `create it with kubectl -n ${target.namespace} create secret docker-registry ${name}, or correct cluster.pullSecrets`;
    // A controller may copy the Secret into a new namespace.
    const otherwise = namespace === undefined ? warn : fail;
    return withSubject(
      name,
      found.startsWith("kubernetes.io/docker")
        ? pass("pull secret", found, desired)
        : otherwise("pull secret", found, desired, remedy),
    );
  });
}

/** Checks that the cluster has the CRDs of the Prometheus Operator. Returns no row for a stack without monitoring. */
export function checkMonitors(spec: ClusterCheckSpec, { hasMonitors }: ClusterFacts): PreflightRow[] {
  if (!usesMonitors(spec)) return [];
  const desired = "PodMonitor and PrometheusRule";
  const remedy = "install the Prometheus Operator, or remove consortium:monitoring";
  return [
    hasMonitors
      ? pass("monitoring", "present", desired)
      : fail("monitoring", "the cluster has no monitoring.coreos.com/v1", desired, remedy),
  ];
}

/** Checks that the gateway accepts the stack's routes. Returns no row for a stack without routes. */
export function checkGateway(
  { outside, target }: ClusterCheckSpec,
  { gateway, hasRoutes }: ClusterFacts,
): PreflightRow[] {
  if (outside?.type !== "TLSRoute") return [];
  const name = `${outside.gateway.namespace}/${outside.gateway.name}`;
  const desired = "a TLS passthrough listener";
  const refuse = (found: string, remedy: string) => [fail("gateway", found, desired, remedy)];
  if (!hasRoutes)
    return refuse(
      "the cluster has no TLSRoute v1",
      "install Gateway API 1.5, or choose another cluster.outside.type",
    );
  if (gateway === "hidden")
    return [
      warn("gateway", `no permission to read ${name}`, desired, "run npx consortium status after the update"),
    ];
  if (!gateway) return refuse(`no gateway ${name}`, "correct cluster.outside.gateway");
  const fits = gateway.spec.listeners.some(
    ({ tls, allowedRoutes }) =>
      tls?.mode === "Passthrough" &&
      (outside.gateway.namespace === target.namespace || allowedRoutes?.namespaces?.from !== "Same"),
  );
  if (fits) return [pass("gateway", name, desired)];
  return refuse(
    `${name} has no matching listener for namespace ${target.namespace}`,
    "add a listener: protocol TLS, mode Passthrough, with allowedRoutes for the stack's namespace",
  );
}
