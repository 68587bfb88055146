import { type Document, isAlias, isPair, isScalar, type Node, parseDocument, type Scalar, visit } from "yaml";
import { lookalikeIn } from "../../files/yaml-lookalikes.js";
import type { YamlProblem } from "./yaml-nodes.js";

/*
 * The CLI reads a stack file with the `yaml` package (YAML 1.2), and Pulumi reads it with go-yaml, which keeps parts of
 * YAML 1.1. Input that the two read differently is rejected. test/inputs/yaml.integration.test.ts compares them.
 */

type Problem = Pick<YamlProblem, "message" | "remedy">;

/** What go-yaml reads as a number once it has removed all underscores (resolve.go). */
const goNumber = /^[-+]?(0x[0-9a-f]+|0o[0-7]+|0b[-+]?[01]+|(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?)$/i;
const timestamp = /^\d{4}-\d\d?-\d\d?([Tt ] *\d\d?:\d\d?:\d\d?([.,]\d+)?(Z|[-+]\d\d:\d\d)?)?$/;

const isGoNumber = (text: string) => /^[-+.\d]/.test(text) && goNumber.test(text.replaceAll("_", ""));

/** Checks whether go-yaml reads an unquoted text as a number or a timestamp. */
export const changesInGo = (text: string): boolean => isGoNumber(text) || timestamp.test(text);

/** Characters that go-yaml rejects or reads as a line break. */
const unportable = /(?![\t\n]|\r\n)[\p{Cc}\u2028\u2029\ufffe\uffff]|(?<!^)\ufeff/u;

/** Finds the input that Pulumi would reject or read differently. Messages never quote it: it may be a password. */
export function unportableInput(text: string, document: Document): YamlProblem[] {
  const problems: YamlProblem[] = [];
  const report = (offset: number, problem: Problem | undefined) => {
    if (problem && offset >= 0) problems.push({ rule: "yaml", offset, ...problem });
  };
  report(text.search(unportable), {
    message: "the line contains a control character or a Unicode line separator",
    remedy: "remove the character, or write it as an escape sequence in double quotes",
  });
  if (document.directives?.yaml.explicit)
    report(0, { message: "a %YAML directive changes how values are read", remedy: "remove the directive" });
  visit(document, {
    Node(key, node, path) {
      const pair = path.at(-1);
      const name = isPair(pair) ? String(pair.key) : "";
      // The settings of other namespaces are not read, unless an alias refers to them.
      if (key === "value" && /^(?!consortium:)[\w-]+:/.test(name) && !sourceOf(text, node).includes("&"))
        return visit.SKIP;
      const inFlow = path.some((above) => "flow" in above && above.flow === true);
      const plain = isScalar(node) && node.type === "PLAIN" ? node : undefined;
      const source = plain?.source ?? "";
      const [start = 0, end = 0] = node.range ?? [];
      const typed = plain && lookalikeIn(text, start, end);
      if (typed) report(typed.offset, typed);
      report(
        start,
        propertyProblem(node) ??
          escapeProblem(text, node) ??
          (inFlow && /\?|^:/.test(source)
            ? quote("Pulumi cannot read ? or a leading : inside { } or [ ]")
            : undefined) ??
          (plain && !plain.tag ? scalarProblem(plain, key === "key" ? undefined : name) : undefined),
      );
      return undefined;
    },
  });
  return problems;
}

/**
 * Returns the first line with a tab in its indentation, unless the tab is part of a value. YAML 1.2 allows one on an
 * empty line, before a comment and after a list's dash, but go-yaml does not.
 */
export function rejectedTab(text: string): number | undefined {
  const tabs = [...text.matchAll(/^( *(?:- *)*)\t(.*)/gm)];
  if (tabs.length === 0) return undefined;
  const nodes: Node[] = [];
  visit(parseDocument(text, { uniqueKeys: false }), { Node: (_, node) => void nodes.push(node) });
  const rejected = tabs.find(({ index, 1: indentation = "", 2: rest = "" }) => {
    const offset = index + indentation.length;
    const node = nodes.findLast(({ range }) => range && range[0] < offset && offset < range[1]);
    if (!isScalar(node)) return !(node && "flow" in node && node.flow === true && rest.trim() !== "");
    if (node.type?.startsWith("QUOTE")) return false;
    // In a block scalar, a tab after the indentation of the first line is text.
    const first = /\n( *)[^ \r\n]/.exec(sourceOf(text, node))?.[1] ?? "";
    return node.type === "PLAIN" || first === "" || indentation.length < first.length;
  });
  return rejected && text.slice(0, rejected.index).split("\n").length;
}

const sourceOf = (text: string, { range }: Node) => text.slice(range?.[0], range?.[1]);

const quote = (message: string): Problem => ({ message, remedy: "put it in quotes" });

function escapeProblem(text: string, node: Node): Problem | undefined {
  const escapes =
    isScalar(node) && node.type === "QUOTE_DOUBLE"
      ? sourceOf(text, node).match(/\\(u[dD][89a-fA-F]|.)/g)
      : null;
  if (!escapes?.some((one) => one === "\\/" || one.length > 2)) return undefined;
  return {
    message: "Pulumi cannot read the escape sequence \\/ or a surrogate pair",
    remedy: "write the character itself",
  };
}

function propertyProblem(node: Node): Problem | undefined {
  if (!/^[\w-]*$/.test(isAlias(node) ? "" : (node.anchor ?? "")))
    return {
      message: "Pulumi cannot read this anchor (&)",
      remedy: "use only letters, digits, - and _ in its name",
    };
  if (node.tag === undefined || node.tag === "tag:yaml.org,2002:str") return undefined;
  return {
    message: "tags (!) are not supported",
    remedy: "remove the tag, or quote a string that starts with !",
  };
}

/** @param name the key of the value; undefined if the scalar is a key itself */
function scalarProblem({ source = "", value }: Scalar, name: string | undefined): Problem | undefined {
  // Editing tools drop the quotes around the timestamp of a `date` key, whose schema accepts Pulumi's reading too.
  if (timestamp.test(source) && !(name === "date" && /^[\d-]{10}T[\d:]{8}Z$/.test(source)))
    return quote("Pulumi reads this as a timestamp and changes its format");
  if (/^[-+]?0[\d_]+$/.test(source))
    return {
      message: "Pulumi reads a number with a leading zero as octal",
      remedy: "remove the leading zeros from a number, or put a string in quotes",
    };
  if (typeof value === "string" && isGoNumber(source))
    return {
      message: "Pulumi reads this as a number, but YAML 1.2 reads it as a string",
      remedy: "write a number with decimal digits only, or put a string in quotes",
    };
  if (typeof value === "number" && !(Math.abs(value) <= Number.MAX_SAFE_INTEGER))
    return quote("a number above 2^53 would be rounded");
  const changes =
    typeof value !== "string" && typeof value !== "symbol" && (value === null || String(value) !== source);
  return name === undefined && changes ? quote("YAML does not read this key as it is written") : undefined;
}
