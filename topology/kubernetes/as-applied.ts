/**
 * A live object, cut down to the fields that were applied: what the cluster has added is no difference. Further items of
 * a list are one, so they stay.
 */
export function asApplied(applied: unknown, live: unknown): unknown {
  if (Array.isArray(applied))
    // The API server leaves out empty lists.
    return (Array.isArray(live) ? live : []).map((item, index) => asApplied(applied[index], item));
  if (!isMap(applied) || !isMap(live)) return live;
  return Object.fromEntries(
    Object.entries(applied)
      .map(([key, value]) => [key, asApplied(value, live[key])])
      .filter(([, value]) => value !== undefined),
  );
}

/** Paths at which a live object is not as it was applied. Never the values: they may be keys. */
export function changedPaths(applied: unknown, live: unknown, path = ""): string[] {
  const seen = asApplied(applied, live);
  if (!isMap(applied) || !isMap(seen)) return applied === seen ? [] : [path];
  return Object.keys({ ...applied, ...seen }).flatMap((key) =>
    changedPaths(applied[key], seen[key], path === "" ? key : `${path}.${key}`),
  );
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
