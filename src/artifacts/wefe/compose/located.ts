import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  type Scalar,
  visit,
  type YAMLMap,
} from "yaml";
import type { Finding } from "../../../config/findings.js";
import { formatLimit, inputLimits } from "../../../files/limits.js";
import { lookalikeNear } from "../../../files/yaml-lookalikes.js";
import { exceededYamlLimit } from "../../../files/yaml-size.js";
import { keyFinding } from "../../../topology/wefe/plan/package/findings.js";
import { notUtf8, undecodedLine } from "../../../topology/wefe/plan/package/text.js";
import type { SourceLocation } from "../../../topology/wefe/plan/package/types.js";
import { yamlProblem } from "../../../topology/wefe/plan/package/yaml-problem.js";
import type { VariableSource } from "./variable.js";

/** A YAML value with its source location. Anchors and merges (`<<`) are resolved. */
export type Located = LocatedScalar | LocatedList | LocatedMap;

export interface LocatedScalar {
  readonly kind: "scalar";
  readonly value: string | number | boolean | null;
  /** The string form that Compose uses: integers as written, other numbers in shortest form (`1.10` is `1.1`). */
  readonly text: string;
  readonly at: SourceLocation;
}

export interface LocatedList {
  readonly kind: "list";
  readonly items: readonly Located[];
  readonly at: SourceLocation;
}

export interface LocatedMap {
  readonly kind: "map";
  readonly entries: ReadonlyMap<string, LocatedEntry>;
  readonly at: SourceLocation;
}

export interface LocatedEntry {
  /** Line of the key. */
  readonly at: SourceLocation;
  readonly value: Located;
}

/** A parsed file and its YAML errors. */
export interface LocatedFile {
  /** Absent if the file is empty or invalid. */
  readonly value?: Located;
  readonly findings: readonly Finding[];
}

/** Interpolates variables into a string. Problems are reported at the given location. */
export type Substitute = (written: VariableSource, at: SourceLocation) => string;

/** Parses a YAML file of the package. Variables are interpolated into values, never keys, before merging. */
export function locateYaml(file: string, text: string, substitute: Substitute): LocatedFile {
  const exceeded = exceededYamlLimit(text, inputLimits.composeValues);
  if (exceeded) return { findings: [tooLarge(exceeded.limit, { file, line: exceeded.line })] };
  const lines = new LineCounter();
  // The parser's own check for duplicate keys takes minutes on a large map.
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false, uniqueKeys: false });
  const lineAt = (offset: number): SourceLocation => ({
    file,
    line: Math.max(1, lines.linePos(offset).line),
  });
  const [first] = document.errors;
  const cause = first && lookalikeNear(text, ...first.pos);
  if (cause) {
    const { offset, ...problem } = cause;
    return { findings: [keyFinding("compose-yaml", lineAt(offset), "", problem)] };
  }
  if (first)
    return {
      findings: document.errors.map((error) =>
        keyFinding("compose-yaml", lineAt(error.pos[0]), "", {
          message: "not valid YAML",
          found: yamlProblem(error),
          remedy: "correct the line",
        }),
      ),
    };
  const reading = new YamlLocator(document, lineAt, substitute);
  const value = document.contents === null ? undefined : reading.locate(document.contents);
  if (value === undefined || reading.findings.length > 0) return { findings: reading.findings };
  return { value, findings: [] };
}

function tooLarge(limit: "nesting" | "values", at: SourceLocation): Finding {
  const { nesting, composeValues } = inputLimits;
  const problems = {
    nesting: { message: "maps and lists are nested too deeply", allowed: `${formatLimit(nesting)} levels` },
    values: {
      message: "too many values",
      allowed: `${formatLimit(composeValues)} values, with aliases (*) expanded`,
    },
  };
  return keyFinding("compose-yaml", at, "", {
    ...problems[limit],
    remedy: "remove what the services do not use",
  });
}

/** Returns the target of each alias. The library would search the whole document for each. */
function aliasTargets(document: Document): Map<Node, Node | undefined> {
  const anchored = new Map<string, Node>();
  const targets = new Map<Node, Node | undefined>();
  visit(document, {
    Alias: (_, alias) => void targets.set(alias, anchored.get(alias.source)),
    Value: (_, node) => void (node.anchor !== undefined && anchored.set(node.anchor, node)),
  });
  return targets;
}

class YamlLocator {
  readonly findings: Finding[] = [];
  /** Nodes currently being read. An alias to one of them is circular. */
  readonly #open = new Set<Node>();
  readonly #targets: ReadonlyMap<Node, Node | undefined>;
  #values = 0;
  #isTooLarge = false;

  readonly lineAt: (offset: number) => SourceLocation;
  readonly substitute: Substitute;

  constructor(document: Document, lineAt: (offset: number) => SourceLocation, substitute: Substitute) {
    this.#targets = aliasTargets(document);
    this.lineAt = lineAt;
    this.substitute = substitute;
  }

  /** @param key the value's key, or the preceding option in a command; empty at the top level */
  locate(node: Node, key = ""): Located {
    const at = this.lineAt(node.range?.[0] ?? 0);
    const nothing: Located = { kind: "scalar", value: null, text: "", at };
    if (this.#isTooLarge) return nothing;
    const isTooDeep = this.#open.size >= inputLimits.nesting.most;
    if (isTooDeep || ++this.#values > inputLimits.composeValues.most) {
      this.#isTooLarge = true;
      this.findings.push(tooLarge(isTooDeep ? "nesting" : "values", at));
      return nothing;
    }
    if (isAlias(node)) {
      const target = this.#targets.get(node);
      if (target !== undefined && !this.#open.has(target)) return this.locate(target, key);
      // Alias and tag names are not printed, because they may be unquoted passwords.
      this.#refuse(at, "unresolved or circular alias (*)", "quote the string, or inline the value");
      return nothing;
    }
    if (node.tag !== undefined && !node.tag.startsWith("tag:yaml.org,2002:"))
      this.#refuse(at, "unsupported tag (!)", "quote the string, or inline the value");
    this.#open.add(node);
    try {
      if (isMap(node)) return { kind: "map", entries: this.#entries(node), at };
      if (isSeq(node))
        return {
          kind: "list",
          items: node.items.map((item, nth) =>
            this.locate(item as Node, optionIn(node.items[nth - 1]) ?? key),
          ),
          at,
        };
      return isScalar(node) ? this.#scalar(node, key, at) : nothing;
    } finally {
      this.#open.delete(node);
    }
  }

  #scalar({ value, source = "" }: Scalar, key: string, at: SourceLocation): Located {
    if (typeof value === "string") {
      if (undecodedLine(value) >= 0) this.findings.push(notUtf8(at));
      const text = this.substitute({ key, text: value }, at);
      return { kind: "scalar", value: text, text, at };
    }
    if (typeof value === "number" && /^[-+]?0\d/.test(source))
      this.#refuse(
        at,
        "a number with a leading 0 has different values in YAML 1.1 and 1.2",
        "put the number in quotes",
      );
    if (typeof value === "number" || typeof value === "boolean")
      return { kind: "scalar", value, text: /^-?\d+$/.test(source) ? source : String(value), at };
    return { kind: "scalar", value: null, text: "", at };
  }

  #entries(map: YAMLMap): Map<string, LocatedEntry> {
    const own = new Map<string, LocatedEntry>();
    const merged = new Map<string, LocatedEntry>();
    const names = new Set<string | undefined>();
    for (const { key, value } of map.items) {
      const node = key as Node;
      const name = isScalar(node) ? String(node.source ?? node.value) : undefined;
      const at = this.lineAt(node.range?.[0] ?? 0);
      if (undecodedLine(name ?? "") >= 0) this.findings.push(notUtf8(at));
      const isRepeated = names.has(name);
      names.add(name);
      if (name === undefined) this.#refuse(at, "the key is not a string", "use a string as the key");
      else if (isRepeated) this.#refuse(at, "duplicate key", "keep one of them");
      else if (name === "<<")
        // If several maps are merged, the first takes precedence (YAML merge key, 2005).
        for (const [one, entry] of this.#merge(value as Node | null, at))
          merged.set(one, merged.get(one) ?? entry);
      else
        own.set(name, {
          at,
          value:
            value === null ? { kind: "scalar", value: null, text: "", at } : this.locate(value as Node, name),
        });
    }
    return new Map([...merged, ...own]);
  }

  #merge(node: Node | null, at: SourceLocation): [string, LocatedEntry][] {
    const value = node === null ? undefined : this.locate(node);
    const maps = value?.kind === "list" ? value.items : [value];
    return maps.flatMap((one) => {
      if (one?.kind === "map") return [...one.entries];
      this.#refuse(at, "`<<` merges maps only", "use aliases of maps");
      return [];
    });
  }

  #refuse(at: SourceLocation, message: string, remedy: string): void {
    this.findings.push(keyFinding("compose-yaml", at, "", { message, remedy }));
  }
}

/** Returns the item if it is an option (`--name`) of a list-form command. The next item is then the option's value. */
function optionIn(item: unknown): string | undefined {
  return isScalar(item) && typeof item.value === "string" && /^--[\w-]+$/.test(item.value)
    ? item.value
    : undefined;
}
