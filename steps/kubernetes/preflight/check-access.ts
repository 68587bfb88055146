import { label } from "../../../hosts/kubernetes/names.js";
import { fail, type PreflightRow, pass, warn } from "../../preflight/report.js";
import type { ClusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";

/** Minor versions. Sidecars came with 1.29, the end of a program's input over WebSockets with 1.30. */
const minors = { oldest: 30, run: 34 };

/** Whether our objects and gates work on this version. */
export function checkVersion({ version }: Pick<ClusterFacts, "version">): PreflightRow {
  const minor = Number(/^v1\.(\d+)/.exec(version)?.[1]);
  const wanted = `1.${minors.run}`;
  if (minor < minors.oldest)
    return fail("kubernetes", version, `1.${minors.oldest} or later`, "upgrade the cluster");
  if (minor === minors.run) return pass("kubernetes", version, wanted);
  return warn("kubernetes", version, wanted, "we have not run this version: try a trial stack on it first");
}

/** Whether the namespace is there for this network. */
export function checkNamespace(spec: ClusterCheckSpec, facts: ClusterFacts): PreflightRow {
  const { namespace, records } = facts;
  const name = spec.target.namespace;
  const wanted = "one for this network";
  const refuse = (found: string, remedy: string) => fail("namespace", found, wanted, remedy);
  const isOurs = ({ metadata }: ClusterFacts["named"][number]) =>
    spec.network !== undefined && metadata?.labels?.[label.network] === spec.network;
  if (records && records.network !== spec.network)
    return refuse(
      `${name} holds network ${records.network} of a stack ${records.stack}`,
      "name another in cluster.namespace, or use that network's state",
    );
  if (namespace === undefined)
    return spec.createNamespace
      ? pass("namespace", `${name} will be created`, wanted)
      : refuse(`no namespace ${name}`, "create it, or set cluster.createNamespace: true");
  if (namespace !== "hidden" && namespace.metadata?.deletionTimestamp)
    return refuse(`${name} is being deleted`, "wait until it is gone");
  if (spec.createNamespace && (namespace === "hidden" || !isOurs(namespace)))
    return refuse(
      `${name} is not ours to create and delete`,
      "remove cluster.createNamespace, or name another in cluster.namespace",
    );
  const ours = [...spec.names, ...Object.keys(spec.claims)];
  const taken = [
    ...facts.named,
    ...facts.claims.map((claim) => ({ ...claim, kind: "PersistentVolumeClaim" })),
  ]
    .filter((one) => ours.includes(one.metadata?.name ?? "") && !isOurs(one))
    .map(({ kind, metadata }) => `${kind} ${metadata?.name}`);
  if (taken.length === 0) return pass("namespace", name, wanted);
  const restored = records
    ? `; if it is restored data of this network, label it ${label.network}=${spec.network}`
    : "";
  return refuse(
    `not ours: ${taken.join(", ")}`,
    `remove that, or name another in cluster.namespace${restored}`,
  );
}

/** Whether the operator may do all that the program and the verbs do, and the cluster admits our pods. */
export function checkRights({ denied, refusals: [refusal] }: ClusterFacts): PreflightRow[] {
  const wanted = "those of the role edit";
  if (denied.length > 0) {
    const found = `may not ${denied.slice(0, 3).join(", ")}${denied.length > 3 ? ` and ${denied.length - 3} more` : ""}`;
    return [
      fail(
        "rights",
        found,
        wanted,
        "ask the cluster's administrator for them; see docs/networks/kubernetes.md",
      ),
    ];
  }
  return [
    pass("rights", "all that are needed", wanted),
    refusal === undefined
      ? pass("admission", "no pod is refused", "pods are admitted")
      : fail(
          "admission",
          refusal,
          "pods are admitted",
          "set cluster.user, the tier or the images as the policy wants, or have it changed",
        ),
  ];
}

/** Whether the gateway can take our routes. No row for a stack without routes. */
export function checkGateway(
  { outside, target }: ClusterCheckSpec,
  { gateway, hasRoutes }: ClusterFacts,
): PreflightRow[] {
  if (outside?.type !== "TLSRoute") return [];
  const name = `${outside.gateway.namespace}/${outside.gateway.name}`;
  const wanted = "a listener that passes TLS through";
  if (!hasRoutes)
    return [
      fail(
        "gateway",
        "the cluster has no TLSRoute v1",
        wanted,
        "install Gateway API 1.5, or take another cluster.outside.type",
      ),
    ];
  if (gateway === "hidden")
    return [warn("gateway", `may not look at ${name}`, wanted, "./consortium status tries it afterwards")];
  if (!gateway) return [fail("gateway", `no gateway ${name}`, wanted, "correct cluster.outside.gateway")];
  const fits = gateway.spec.listeners.some(
    ({ tls, allowedRoutes }) =>
      tls?.mode === "Passthrough" &&
      (outside.gateway.namespace === target.namespace || allowedRoutes?.namespaces?.from !== "Same"),
  );
  return [
    fits
      ? pass("gateway", name, wanted)
      : fail(
          "gateway",
          `${name} has none for ${target.namespace}`,
          wanted,
          "give it one: protocol TLS, mode Passthrough, with allowedRoutes for our namespace",
        ),
  ];
}
