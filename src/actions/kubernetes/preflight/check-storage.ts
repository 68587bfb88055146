import type { V1PersistentVolume } from "@kubernetes/client-node";
import { terminatingAmong } from "../../../runtime/kubernetes/claims.js";
import { kubectlOf } from "../../../runtime/pod.js";
import { commandLine } from "../../../runtime/ssh/quote.js";
import { labelKey } from "../../../runtime/stored-names.js";
import { readQuantity, sizeQuantity } from "../../../topology/plan/kubernetes/quantity.js";
import { fail, type PreflightRow, pass, warn, withSubject } from "../../preflight/report.js";
import type { ClusterFacts } from "./facts.js";
import type { ClusterCheckSpec } from "./spec.js";

const mebibytesOf = (quantity = "0") => readQuantity(quantity) / 1024 ** 2;

/** Checks that the unbound claims can get volumes. */
export function checkClass(
  spec: ClusterCheckSpec,
  { classes, volumes, drivers, claims }: ClusterFacts,
): PreflightRow {
  const desired = "a class that provides volumes";
  const refuse = (found: string, remedy: string) => fail("storage class", found, desired, remedy);
  const bound = claims.filter((claim) => claim.spec?.volumeName).map(({ metadata }) => metadata?.name);
  const open = Object.entries(spec.claims).flatMap(([name, size]) => (bound.includes(name) ? [] : size));
  if (open.length === 0) return pass("storage class", "every claim is bound", desired);
  // The class of a claim cannot change.
  const stuck = claims
    .filter(
      ({ spec: claim }) =>
        spec.storageClass && !claim?.volumeName && claim?.storageClassName !== spec.storageClass,
    )
    .flatMap(({ metadata: { name = "" } = {} }) => (name in spec.claims ? name : []));
  if (stuck.length > 0) {
    const removal = commandLine([...kubectlOf(spec.target), "delete", "pvc", ...stuck]);
    return refuse(
      `${stuck.length} claims are pending with a different storage class`,
      `delete these claims, which hold no data: ${removal}, then run pulumi up --refresh`,
    );
  }
  if (classes === "hidden")
    return warn("storage class", "no permission to list", desired, "verify cluster.storageClass manually");
  const chosen = classes.find(({ metadata }) =>
    spec.storageClass === undefined
      ? metadata?.annotations?.["storageclass.kubernetes.io/is-default-class"] === "true"
      : metadata?.name === spec.storageClass,
  );
  if (!chosen) {
    const known = classes.map(({ metadata }) => metadata?.name).join(", ");
    const remedy =
      known === ""
        ? "install a CSI driver and a StorageClass"
        : `set cluster.storageClass to one of: ${known}`;
    return refuse(`no class ${spec.storageClass ?? "is marked as the default"}`, remedy);
  }
  const { provisioner, metadata: { name = "" } = {} } = chosen;
  if (provisioner === "kubernetes.io/no-provisioner" && volumes !== "hidden") {
    const lacking = withoutVolume(
      open,
      volumes.filter((one) => one.spec?.storageClassName === name),
    );
    if (lacking.length > 0)
      return refuse(
        `${name} has no provisioner, and too few volumes are available`,
        `create volumes of ${lacking.map(sizeQuantity).join(", ")}, or set another cluster.storageClass`,
      );
  }
  // A CSI driver's name has no slash. Most drivers register a CSIDriver object, but that is optional.
  if (
    !provisioner.includes("/") &&
    drivers !== "hidden" &&
    !drivers.some(({ metadata }) => metadata?.name === provisioner)
  )
    return warn(
      "storage class",
      `no driver ${provisioner} for ${name}`,
      desired,
      "install the CSI driver, or set another cluster.storageClass",
    );
  return pass("storage class", name, desired);
}

/** Assigns the available volumes to the largest claims first, and returns the sizes of the remaining claims. */
function withoutVolume(sizes: readonly number[], volumes: readonly V1PersistentVolume[]): number[] {
  const free = volumes
    .filter(({ status }) => status?.phase === "Available")
    .map(({ spec }) => mebibytesOf(spec?.capacity?.storage))
    .sort((a, b) => b - a);
  const lacking: number[] = [];
  for (const size of [...sizes].sort((a, b) => b - a)) {
    if (size <= (free[0] ?? 0)) free.shift();
    else lacking.push(size);
  }
  return lacking;
}

/** Returns one row for each role whose claims cannot be resized. */
export function checkSizes(spec: ClusterCheckSpec, { classes, claims }: ClusterFacts): PreflightRow[] {
  const rows = claims.flatMap(({ metadata, spec: claim }) => {
    const desired = spec.claims[metadata?.name ?? ""];
    const has = mebibytesOf(claim?.resources?.requests?.storage);
    const grows =
      classes === "hidden" ||
      classes.some((one) => one.metadata?.name === claim?.storageClassName && one.allowVolumeExpansion);
    if (desired === undefined || desired === has || (desired > has && grows)) return [];
    const role = metadata?.labels?.[labelKey.role] ?? "";
    const why =
      desired < has ? "a volume cannot shrink" : `class ${claim?.storageClassName} does not allow expansion`;
    const row = fail(
      "volume size",
      `${sizeQuantity(has)}, and ${why}`,
      sizeQuantity(desired),
      `set cluster.disks.${role}: ${sizeQuantity(has)}B`,
    );
    return [[role, withSubject(role, row)] as const];
  });
  return [...new Map(rows).values()];
}

/** Returns one row for each claim that is being deleted, even if this update would remove the claim's member. */
export function checkTerminating({ target }: ClusterCheckSpec, { claims }: ClusterFacts): PreflightRow[] {
  const pods = new Set(claims.flatMap(({ metadata }) => metadata?.labels?.[labelKey.pod] ?? []));
  return terminatingAmong(claims, target, [...pods]).map(({ name, remedy }) =>
    fail("volume claim", `${name} is being deleted`, "bound", `to keep the data: ${remedy}`),
  );
}
