import { isMap, isScalar, isSeq, LineCounter, type Node, parseDocument, type Scalar } from "yaml";
import type { Finding } from "../../../../../config/findings.js";
import { yamlText } from "../../../../../config/yaml/yaml-writer.js";
import { keyFinding } from "../findings.js";
import { yamlProblem } from "../yaml-problem.js";
import { applyEdits, type TextEdit } from "./text-edits.js";
import type { Overlaid, OverlayChange } from "./types.js";

/** A value to set. Its path consists of keys, 0-based indices, or `[]` for every item of a list. */
export interface YamlSetting {
  readonly path: readonly (string | number)[];
  readonly value: string | number | boolean;
}

/** Sets scalar values of a YAML file by path, preserving all other text. */
export function overlayYaml(file: string, text: string, settings: readonly YamlSetting[]): Overlaid {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const [error] = document.errors;
  if (error !== undefined) {
    const place = { file, line: lines.linePos(error.pos[0]).line };
    const finding = keyFinding("overlay-place", place, "", {
      message: "not valid YAML",
      found: yamlProblem(error),
      remedy: "get a valid package",
    });
    return { text, changes: [], findings: [finding] };
  }
  const changes: OverlayChange[] = [];
  const findings: Finding[] = [];
  const edits: TextEdit[] = [];
  for (const { path, value } of settings) {
    const found = document.contents === null ? [] : scalarsAt(document.contents, path, "");
    if (found.length === 0)
      findings.push(
        keyFinding("overlay-place", { file, line: 1 }, formatPath(path), {
          message: "the file has no such value",
          remedy: "check whether this release of the package renamed the key",
        }),
      );
    for (const { key, scalar } of found) {
      const [from, to] = scalar.range ?? [0, 0];
      const before = scalar.value === null ? "" : String(scalar.value);
      if (before === String(value)) continue;
      const put = formatValue(scalar, value);
      edits.push({ from, to, text: from === to ? padValue(text, from, put) : put });
      changes.push({ file, key, from: before, to: String(value) });
    }
  }
  return { text: applyEdits(text, edits), changes, findings };
}

interface Found {
  readonly key: string;
  readonly scalar: Scalar;
}

function scalarsAt(node: Node, path: readonly (string | number)[], key: string): Found[] {
  const [first, ...rest] = path;
  if (first === undefined) return isScalar(node) ? [{ key, scalar: node }] : [];
  if (isSeq(node)) {
    const positions =
      first === "[]" ? node.items.map((_, at) => at) : typeof first === "number" ? [first] : [];
    return positions.flatMap((at) => {
      const item = node.get(at, true);
      return item === undefined ? [] : scalarsAt(item as Node, rest, `${key}[${at}]`);
    });
  }
  const value = isMap(node) ? node.get(first, true) : undefined;
  return value === undefined ? [] : scalarsAt(value as Node, rest, `${key}.${first}`.replace(/^\./, ""));
}

/** Formats a value in the quoting style of the old one. */
function formatValue(scalar: Scalar, value: YamlSetting["value"]): string {
  if (scalar.type === "QUOTE_SINGLE") return `'${String(value).replaceAll("'", "''")}'`;
  if (scalar.type === "QUOTE_DOUBLE") return JSON.stringify(String(value));
  return yamlText(value).trimEnd();
}

/** Pads a value that replaces an empty one, which may directly follow the colon or precede a comment. */
function padValue(text: string, at: number, value: string): string {
  const before = /\s/.test(text[at - 1] ?? " ") ? "" : " ";
  return `${before}${value}${text[at] === "#" ? " " : ""}`;
}

function formatPath(path: readonly (string | number)[]): string {
  return path
    .map((one) => (one === "[]" ? "[]" : typeof one === "number" ? `[${one}]` : `.${one}`))
    .join("")
    .replace(/^\./, "");
}
