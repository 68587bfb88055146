import { LineCounter, parseDocument } from "yaml";
import { FileError, tryFile } from "../../files/file-error.js";
import { inputLimits } from "../../files/limits.js";
import { loneCarriageReturn } from "../../files/line-endings.js";
import { readText } from "../../files/read.js";
import { lookalikeNear } from "../../files/yaml-lookalikes.js";
import { exceededYamlLimit } from "../../files/yaml-size.js";
import { type Finding, fileFinding } from "../findings.js";
import { badMerges, checkNodes, tooDeep, tooMany } from "./yaml-nodes.js";
import { unportableInput } from "./yaml-portable.js";
import { yamlProblems } from "./yaml-problems.js";

/** The content of a YAML file, or the findings that prevented reading it. */
export type YamlContent =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly findings: readonly Finding[]; readonly isMissing?: boolean };

/** The last content of each file, by its name in findings. One command reads the stack file several times. */
const parsed = new Map<string, { readonly text: string; readonly content: YamlContent }>();

/** Reads a YAML file. @param shown the file name to use in findings */
export function readYaml(path: string, shown: string): YamlContent {
  const text = tryFile(() => readText(path));
  if (!(text instanceof FileError)) return parseOnce(text, shown);
  return { ok: false, findings: [fileFinding(shown, text)], isMissing: text.reason === "missing" };
}

/** Like {@link parseYaml}, but remembers the result. */
export function parseOnce(text: string, shown: string): YamlContent {
  const last = parsed.get(shown);
  const content = last?.text === text ? last.content : parseYaml(text, shown);
  parsed.set(shown, { text, content });
  return structuredClone(content);
}

/**
 * Parses YAML. The first syntax error, or each duplicate key and invalid alias, becomes a finding with its line number. Parser
 * messages are not shown, because they quote the source, which may contain a password.
 */
export function parseYaml(text: string, shown: string): YamlContent {
  const ending = loneCarriageReturn(text);
  if (ending) {
    const { line, ...problem } = ending;
    return {
      ok: false,
      findings: [{ path: `${shown}:${line}`, rule: "yaml", severity: "error", ...problem }],
    };
  }
  const exceeded = exceededYamlLimit(text, inputLimits.values);
  if (exceeded) {
    const { offset: _, ...problem } = exceeded.limit === "nesting" ? tooDeep : tooMany;
    return { ok: false, findings: [{ path: `${shown}:${exceeded.line}`, severity: "error", ...problem }] };
  }
  const lines = new LineCounter();
  // Turn off the parser's own check for duplicate keys, because it takes minutes on a large map.
  const document = parseDocument(text, {
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    merge: true,
  });
  const structural =
    document.errors.length > 0
      ? document.errors.map(({ code, pos }) => ({ ...yamlProblems[code], offset: pos[0] }))
      : checkNodes(document.contents);
  const problems =
    structural.length > 0 ? structural : [...badMerges(document), ...unportableInput(text, document)];
  if (problems.length === 0) return { ok: true, value: document.toJS({ maxAliasCount: -1 }) };
  // Excessive nesting is reported at every level, and the errors after a syntax error mostly follow from it.
  const deep = problems.filter(({ rule }) => rule === "too-large").slice(0, 1);
  const [error] = document.errors;
  const cause = error && lookalikeNear(text, ...error.pos);
  const first = cause ? [{ ...cause, rule: "yaml" }] : problems.slice(0, error ? 1 : undefined);
  return {
    ok: false,
    findings: (deep.length > 0 ? deep : first).map(({ offset, ...problem }) => ({
      path: `${shown}:${Math.max(1, lines.linePos(offset).line)}`,
      severity: "error" as const,
      ...problem,
    })),
  };
}
