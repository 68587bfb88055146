import { type Document, isAlias, isMap, isScalar, isSeq, type Node, visit } from "yaml";
import { formatLimit, inputLimits } from "../../files/limits.js";
import type { Finding } from "../findings.js";

/** A problem in a YAML text, with its start offset. */
export type YamlProblem = Omit<Finding, "path" | "severity"> & { readonly offset: number };

/** Node count and depth of a YAML subtree, including its root. */
interface Extent {
  readonly values: number;
  readonly depth: number;
}

const single: Extent = { values: 1, depth: 1 };

/**
 * Finds problems that the parser does not report: duplicate keys, unresolved aliases, too many values and excessive
 * nesting. Values are counted with aliases expanded, because expanding a short text can exhaust the memory.
 */
export function checkNodes(contents: Node | null): YamlProblem[] {
  const problems: YamlProblem[] = [];
  /** Extents by anchor. An entry is undefined while its value is being read, which reveals a circular alias. */
  const anchored = new Map<string, Extent | undefined>();

  function extentOf(node: unknown): Extent {
    if (isAlias(node)) {
      const known = anchored.get(node.source);
      if (known === undefined) problems.push(badAlias(node, anchored.has(node.source)));
      return known ?? single;
    }
    if (!isMap(node) && !isSeq(node)) {
      if (isScalar(node) && node.anchor !== undefined) anchored.set(node.anchor, single);
      return single;
    }
    if (node.anchor !== undefined) anchored.set(node.anchor, undefined);
    if (isMap(node)) problems.push(...duplicates(node.items.map(({ key }) => key)));
    let values = 1;
    let depth = 0;
    for (const child of isMap(node) ? node.items.map(({ value }) => value) : node.items) {
      const extent = extentOf(child);
      values += extent.values;
      depth = Math.max(depth, extent.depth);
    }
    const extent = { values, depth: depth + 1 };
    if (node.anchor !== undefined) anchored.set(node.anchor, extent);
    return extent;
  }

  const { values, depth } = extentOf(contents);
  if (values > inputLimits.values.most) return [tooMany];
  return depth > inputLimits.nesting.most ? [tooDeep] : problems;
}

/** Finds merge keys (`<<`) whose value is not a map or a list of maps. The aliases must be resolvable. */
export function badMerges(document: Document): YamlProblem[] {
  const problems: YamlProblem[] = [];
  const anchored = new Map<string, unknown>();
  const isMergeable = (node: unknown) => isMap(isAlias(node) ? anchored.get(node.source) : node);
  visit(document, {
    Value(_, node) {
      if (node.anchor !== undefined) anchored.set(node.anchor, node);
    },
    Pair(_, { key, value }) {
      if (!isScalar(key) || typeof key.value !== "symbol") return;
      if (!(isSeq(value) ? value.items : [value]).every(isMergeable))
        problems.push({ ...badMerge, offset: offsetOf(key) });
    },
  });
  return problems;
}

const badMerge = {
  rule: "yaml",
  message: "a merge key (<<) needs a map or a list of maps",
  remedy: "use an alias of a map, e.g. <<: *defaults",
} as const;

/** Finds duplicate and invalid keys. As in the Pulumi engine, `1` and `"1"` are the same key. */
function duplicates(keys: readonly unknown[]): YamlProblem[] {
  const known = new Set<string>();
  return keys.flatMap((key): YamlProblem[] => {
    if (!isScalar(key))
      return isAlias(key) || isMap(key) || isSeq(key) ? [{ ...nonStringKey, offset: offsetOf(key) }] : [];
    const name = String(key.value);
    if (name === "__proto__") return [{ ...protoKey, offset: offsetOf(key) }];
    if (known.has(name)) return [{ ...duplicateKey, offset: offsetOf(key) }];
    known.add(name);
    return [];
  });
}

function offsetOf({ range }: Pick<Node, "range">): number {
  return range?.[0] ?? 0;
}

const duplicateKey = {
  rule: "yaml",
  message: "duplicate key",
  remedy: "remove one of the duplicate keys",
} as const;

/** The schema parser would silently drop this key. */
const protoKey = {
  rule: "yaml",
  message: "__proto__ is not a valid key",
  remedy: "rename or remove the key",
} as const;

const nonStringKey = {
  rule: "yaml",
  message: "the key is not a string",
  remedy: "use a string as the key, and quote it if it starts with * [ or {",
} as const;

/** Returns the problem for an invalid alias. Omits the alias name, which may be an unquoted password. */
function badAlias(alias: Pick<Node, "range">, inside: boolean): YamlProblem {
  return {
    offset: offsetOf(alias),
    rule: "yaml",
    message: inside
      ? "an alias (*) refers to the value that contains it"
      : "an alias (*) has no matching anchor (&)",
    remedy: inside
      ? "replace the alias with an explicit value"
      : "quote the string if it starts with *, or correct the alias",
  };
}

/** The problem reported when a text has more values than its limit. */
export const tooMany: YamlProblem = {
  offset: 0,
  rule: "too-large",
  message: "too many values",
  found: `more than ${formatLimit(inputLimits.values)}`,
  allowed: `${formatLimit(inputLimits.values)} values, with aliases (*) expanded`,
  remedy: "remove unused settings, or move networks that do not share servers to separate stacks",
};

/** The problem reported when the nesting depth exceeds its limit. */
export const tooDeep: YamlProblem = {
  offset: 0,
  rule: "too-large",
  message: "maps and lists are nested too deeply",
  allowed: `${inputLimits.nesting.most} levels; no setting needs more than 10`,
  remedy: "use the structure described in configuration.md",
};
