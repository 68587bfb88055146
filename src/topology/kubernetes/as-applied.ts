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

/** Returns the paths at which a live object differs from the applied one. Values are omitted, as they may be secret. */
export function changedPaths(applied: unknown, live: unknown, path = ""): string[] {
  const observed = asApplied(applied, live);
  if (!isMap(applied) || !isMap(observed)) return applied === observed ? [] : [path];
  return Object.keys({ ...applied, ...observed }).flatMap((key) =>
    changedPaths(applied[key], observed[key], path === "" ? key : `${path}.${key}`),
  );
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
