/** Limits that the makers of a Kubernetes distribution document, and that no dry run shows. */

import type { V1Service, V1ServiceSpec } from "@kubernetes/client-node";
import { labelKey } from "../../../runtime/stored-names.js";
import { repeated } from "../../../topology/rules/rule.js";
import { fail, type PreflightRow, warn } from "../../preflight/report.js";
import type { ClusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";

/** On k3s, ServiceLB opens a load balancer's port on every node, so a second one with that port stays pending. */
export function checkBalancerPorts(
  { outside, exposed }: ClusterCheckSpec,
  { version, hasServiceLb, dryRuns }: ClusterFacts,
): PreflightRow[] {
  // ServiceLB ignores a Service with a class.
  if (!version.includes("+k3s") || outside?.type !== "LoadBalancer" || outside.class) return [];
  const balancers = dryRuns.flatMap(({ object, live }) => {
    const { type, ports } = (object.spec ?? {}) as V1ServiceSpec;
    const { spec, status } = (live ?? {}) as V1Service;
    const port = ports?.[0]?.port ?? 0;
    const isServed = spec?.ports?.[0]?.port === port && status?.loadBalancer?.ingress !== undefined;
    return type === "LoadBalancer" ? { service: exposed[object.metadata.name], port, isServed } : [];
  });
  const sharing = repeated(balancers, ({ port }) => String(port)).filter(
    (group) => !group.every(({ isServed }) => isServed),
  );
  if (sharing.length === 0) return [];
  const highest = Math.max(...balancers.map(({ port }) => port));
  const entries = sharing
    .flatMap((group) => group.filter((one) => one !== (group.find(({ isServed }) => isServed) ?? group[0])))
    .map(({ service }, index) => `${service}: {port: ${highest + 1 + index}}`);
  const remedy = `add to cluster.outside.services: {${entries.join(", ")}}`;
  return [
    (hasServiceLb ? fail : warn)(
      "load balancers",
      sharing.map((group) => `${group.length} on port ${group[0]?.port}`).join(", "),
      "a port each, because ServiceLB of k3s opens it on every node",
      hasServiceLb ? remedy : `unless ServiceLB is disabled, ${remedy}`,
    ),
  ];
}

/** Kubernetes keeps this many characters of a generated name's prefix. */
const longestPrefix = 58;

/**
 * On EKS, the pods of a node share their NetworkPolicies if their names are equal up to the last hyphen. The pods of a
 * Deployment with a long name lose their last hyphens, and would restrict the egress of the member that they serve.
 */
export function checkSharedPolicies(
  { objects, restrictEgress }: ClusterCheckSpec,
  { version }: ClusterFacts,
): PreflightRow[] {
  if (!version.includes("-eks") || restrictEgress) return [];
  const members = objects.flatMap(({ kind, metadata: { name, labels } }) =>
    kind === "Deployment" && name.length >= longestPrefix ? (labels?.[labelKey.serves] ?? []) : [],
  );
  if (members.length === 0) return [];
  return [
    fail(
      "egress",
      `EKS would apply the policy of a dependent pod to ${[...new Set(members)].join(", ")}, because of the name's length`,
      "allowed",
      "set cluster.restrictEgress: true",
    ),
  ];
}
