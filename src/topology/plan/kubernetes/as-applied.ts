import { isDeepStrictEqual } from "node:util";
import type { KubernetesObject } from "@kubernetes/client-node";
import { valueAt } from "../../../config/errors/issues.js";

/**
 * Reduces a live object to the fields that were applied, so that fields added by the cluster do not count as drift.
 * Additional list items do count as drift, so they are kept.
 */
export function asApplied(applied: unknown, live: unknown): unknown {
  if (Array.isArray(applied))
    // The API server omits empty lists.
    return (Array.isArray(live) ? live : []).map((item, index) => asApplied(applied[index], item));
  if (!isMap(applied) || !isMap(live)) return live;
  return Object.fromEntries(
    Object.entries(applied)
      .map(([key, value]) => [key, asApplied(value, live[key])])
      .filter(([, value]) => value !== undefined),
  );
}

type FieldPath = readonly string[];

/** Returns the paths at which a live object differs from the applied one. Values are omitted, as they may be secret. */
export function changedPaths(applied: unknown, live: unknown, path: FieldPath = []): FieldPath[] {
  const observed = asApplied(applied, live);
  if (!isMap(applied) || !isMap(observed)) return applied === observed ? [] : [path];
  return Object.keys({ ...applied, ...observed }).flatMap((key) =>
    changedPaths(applied[key], observed[key], [...path, key]),
  );
}

/** The field manager of server-side apply. Its name is fixed, because only the manager that set a field can remove it. */
export const fieldManager = "consortium";

/**
 * Returns the paths at which an object has drifted. A change by a mutating webhook is not drift: it was already in the
 * response to the apply request, and no other field manager owns it.
 * @param admitted that response, from the state
 */
export function driftedPaths(applied: unknown, admitted: unknown, live: KubernetesObject): string[] {
  const others = (live.metadata?.managedFields ?? []).filter(({ manager }) => manager !== fieldManager);
  return changedPaths(applied, live)
    .filter(
      (path) =>
        !isDeepStrictEqual(valueAt(admitted, path), valueAt(live, path)) ||
        valueAt(admitted, path.slice(0, 1)) === undefined ||
        others.some(({ fieldsV1 }) => owns(fieldsV1, live, path)),
    )
    .map((path) => path.join("."));
}

/** Checks whether a manager's field set, in the FieldsV1 format, includes the field at a path of `value`. */
function owns(fields: unknown, value: unknown, [key, ...rest]: FieldPath): boolean {
  if (!isMap(fields)) return false;
  // An empty set stands for a whole atomic list or map.
  if (key === undefined || Object.keys(fields).length === 0) return true;
  const inner = valueAt(value, [key]);
  const selects = (member: string) =>
    member === `v:${JSON.stringify(inner)}` ||
    (member.startsWith("k:") && changedPaths(JSON.parse(member.slice(2)), inner).length === 0);
  const member = Array.isArray(value) ? Object.keys(fields).find(selects) : `f:${key}`;
  return member !== undefined && owns(fields[member], inner, rest);
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
