import { posix } from "node:path";
import type { Cursor } from "./cursor.js";
import { resolveInPackage } from "./environment.js";
import type { Located, LocatedEntry, LocatedMap, LocatedScalar } from "./located.js";

/** Returns a compose file's services by name, for `extends`. Undefined if the file does not exist. */
export type ServiceLoader = (file: string) => ReadonlyMap<string, LocatedEntry> | undefined;

/** Resolves a service's `extends` (Compose specification, 05-services.md). Findings go to the cursor. */
export function resolveExtends(
  service: Cursor,
  servicesOf: ServiceLoader,
  above: readonly string[] = [],
): LocatedMap | undefined {
  if (service.value.kind !== "map")
    return service.refuse("is not a map", "write its keys as `key: value` lines");
  const entry = service.value.entries.get("extends");
  if (entry === undefined) return service.value;
  const own = without(service.value, "extends");
  const cursor = service.entries().find(([key]) => key === "extends")?.[1];
  if (cursor === undefined) return own;
  const { service: named, file } =
    cursor.value.kind === "map"
      ? cursor.mappedKeys("services.NAME.extends")
      : { service: cursor, file: undefined };
  const written = file?.text();
  const from = written === undefined ? entry.at.file : resolveInPackage(entry.at, written);
  const name =
    named === undefined ? cursor.refuse("specifies no service", "add `service: NAME`") : named.text();
  const services = from === undefined ? undefined : servicesOf(from);
  if (name === undefined) return own;
  if (services === undefined || from === undefined)
    return (
      cursor.refuse("references a file that is not in the package", "add the file, or inline its keys") ?? own
    );
  const base = services.get(name);
  if (base === undefined)
    return cursor.refuse(`references a service that is not in ${from}`, "correct the name") ?? own;
  const strategy = `${from} ${name}`;
  if (above.includes(strategy)) return cursor.refuse("is circular", "remove one `extends`") ?? own;
  const below = resolveExtends(service.withValue(base), servicesOf, [...above, strategy]);
  return below === undefined ? own : mergeMaps(below, own, "");
}

/** Keys whose value is replaced instead of merged. */
const replaced = ["command", "entrypoint", "healthcheck.test"];

/** Keys that are maps or lists of `KEY=VALUE`, with their separators. They are merged by key. */
const keyed: Readonly<Record<string, readonly string[]>> = {
  environment: ["="],
  labels: ["="],
  annotations: ["="],
  sysctls: ["="],
  extra_hosts: ["=", ":"],
};

/** Keys that are maps or lists of names. */
const named = ["depends_on", "networks"];

/** Keys that may be a string instead of a list. */
const listed = ["dns", "dns_search", "env_file", "tmpfs", "label_file"];

/** Merges two values as Compose does: maps by key, lists by concatenation, and scalars by replacement. */
function merge(a: Located, b: Located, key: string): Located {
  if (replaced.includes(key)) return b;
  // A variable without a value is inherited from the `.env` files, even if the base service sets it.
  if (b.kind === "scalar" && b.value === null) return key.startsWith("environment.") ? b : a;
  const separators = keyed[key];
  if (separators !== undefined) return mergeMaps(asMap(a, separators), asMap(b, separators), key);
  if (named.includes(key)) return mergeMaps(asMap(a, []), asMap(b, []), key);
  if (listed.includes(key)) return { kind: "list", items: [...asItems(a), ...asItems(b)], at: b.at };
  if (a.kind === "map" && b.kind === "map") return mergeMaps(a, b, key);
  if (a.kind === "list" && b.kind === "list")
    return { kind: "list", items: unique([...a.items, ...b.items], key), at: b.at };
  return b;
}

/** @param key the maps' key path in the service; empty for the service itself */
function mergeMaps(earlier: LocatedMap, later: LocatedMap, key: string): LocatedMap {
  const entries = new Map(earlier.entries);
  for (const [name, entry] of later.entries) {
    const before = entries.get(name);
    const below = key === "" ? name : `${key}.${name}`;
    entries.set(
      name,
      before === undefined ? entry : { at: entry.at, value: merge(before.value, entry.value, below) },
    );
  }
  return { kind: "map", entries, at: later.at };
}

/** Converts a list of `KEY=VALUE` to a map. A bare name has no value. */
function asMap(value: Located, separators: readonly string[]): LocatedMap {
  if (value.kind === "map") return value;
  const entries = new Map<string, LocatedEntry>();
  for (const item of asItems(value)) {
    if (item.kind !== "scalar") continue;
    const separator = separators.find((one) => item.text.includes(one));
    const end = separator === undefined ? item.text.length : item.text.indexOf(separator);
    const text = item.text.slice(end + (separator?.length ?? 0));
    const none = separator === undefined;
    entries.set(item.text.slice(0, end), {
      at: item.at,
      value: { kind: "scalar", value: none ? null : text, text: none ? "" : text, at: item.at },
    });
  }
  return { kind: "map", entries, at: value.at };
}

function asItems(value: Located): readonly Located[] {
  if (value.kind === "list") return value.items;
  return value.kind === "scalar" && value.value === null ? [] : [value];
}

/** Removes duplicates, keeping the last. Mounts from different directories are distinct, as paths may be relative. */
function unique(items: readonly Located[], key: string): Located[] {
  const textOf = ({ text, at }: LocatedScalar) =>
    key === "volumes" ? `${posix.dirname(at.file)} ${text}` : text;
  const last = new Map<string, Located>();
  for (const item of items) if (item.kind === "scalar") last.set(textOf(item), item);
  return items.filter((item) => item.kind !== "scalar" || last.get(textOf(item)) === item);
}

function without(map: LocatedMap, key: string): LocatedMap {
  return { ...map, entries: new Map([...map.entries].filter(([name]) => name !== key)) };
}
