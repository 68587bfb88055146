import { hasUnknown, isObject, type Props, reveal, revealProps, type Value } from "./values.js";

/** The kind of change to one property. */
export type ChangeKind = "add" | "delete" | "update";

/** One difference between a resource's recorded and desired inputs. */
export interface Change {
  /** Path as the engine writes it: `envs[0]`, `healthcheck.interval`, `labels["a.b"]`. */
  readonly path: string;
  readonly kind: ChangeKind;
  /** Whether the change forces a replacement. */
  readonly replace: boolean;
}

/** Rules for comparing the properties of a resource type. */
export interface DiffRules {
  /** Whether a change to this top-level property forces a replacement. */
  readonly replaces: (key: string) => boolean;
  /** Unordered lists, by path without indices: `envs`, `capabilities.adds`. */
  readonly sets?: readonly string[];
  /**
   * Normalises recorded properties as the official provider reads them back. Desired inputs are compared with that
   * form, so an input in any other format always shows a diff.
   */
  readonly asRead?: (recorded: Props) => Props;
  /** Properties that never cause a diff. */
  readonly ignored?: readonly string[];
  /** Values of unset properties. */
  readonly defaults?: Props;
}

/**
 * Compares the recorded inputs with the desired ones. A secret equals its plain value; an unknown value always differs.
 */
export function diffInputs(olds: Props, news: Props, rules: DiffRules): Change[] {
  const { asRead = (props) => props } = rules;
  const recorded = asRead(revealProps(olds));
  const keys = [...new Set([...Object.keys(recorded), ...Object.keys(news)])].sort();
  return keys
    .filter((key) => !key.startsWith("__") && !rules.ignored?.includes(key))
    .flatMap((key) => {
      const before = plain(recorded[key] ?? rules.defaults?.[key]);
      const after = plain(news[key] ?? rules.defaults?.[key]);
      const replace = rules.replaces(key);
      const changes = compare(step("", key), before, after, rules.sets ?? []);
      return changes.map(({ path, kind }) => ({ path, kind, replace }));
    });
}

/** Unwraps secrets, and converts null to undefined, because Pulumi treats null as unset. */
function plain(value: Value | undefined): Value | undefined {
  return value === undefined || value === null ? undefined : reveal(value);
}

function compare(
  path: string,
  before: Value | undefined,
  after: Value | undefined,
  sets: readonly string[],
): Omit<Change, "replace">[] {
  const old = before ?? undefined;
  const now = after ?? undefined;
  if (old === undefined && now === undefined) return [];
  if (old === undefined) return [{ path, kind: "add" }];
  if (now === undefined) return [{ path, kind: "delete" }];
  if (Array.isArray(old) && Array.isArray(now)) {
    if (sets.includes(path.replaceAll(/\[\d+\]/g, "")) && sameSet(old, now)) return [];
    const length = Math.max(old.length, now.length);
    return Array.from({ length }, (_, i) => compare(`${path}[${i}]`, old[i], now[i], sets)).flat();
  }
  if (isObject(old) && isObject(now)) {
    const keys = [...new Set([...Object.keys(old), ...Object.keys(now)])].sort();
    return keys.flatMap((key) => compare(step(path, key), old[key], now[key], sets));
  }
  return old === now && !hasUnknown(now) ? [] : [{ path, kind: "update" }];
}

function step(path: string, key: string): string {
  if (!/^[A-Za-z_$][\w$]*$/.test(key)) return `${path}[${JSON.stringify(key)}]`;
  return path === "" ? key : `${path}.${key}`;
}

function sameSet(before: Value | undefined, after: Value | undefined): boolean {
  if (!Array.isArray(before) || !Array.isArray(after) || hasUnknown(after)) return false;
  const list = (items: readonly Value[]): string[] => items.map((item) => canonical(item)).sort();
  const old = list(before);
  const now = list(after);
  return old.length === now.length && old.every((item, i) => item === now[i]);
}

function canonical(value: Value): string {
  if (!isObject(value)) return JSON.stringify(value);
  const entries = Object.entries(value)
    .filter(([, inner]) => inner !== null)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([key, inner]) => `${JSON.stringify(key)}:${canonical(inner)}`).join(",")}}`;
}
