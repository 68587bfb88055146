import type { Finding } from "../findings.js";
import { parseOnce, readText } from "../yaml/yaml-file.js";
import { rejectedTab } from "../yaml/yaml-portable.js";

/** A project file or a stack file. */
export type PulumiFile =
  | { readonly ok: false; readonly findings: readonly Finding[] }
  | {
      readonly ok: true;
      readonly value: unknown;
      readonly text: string;
      /** Why Pulumi rejects the file, although its meaning is clear. */
      readonly findings: readonly Finding[];
    };

/** Reads a file in the format of its extension. @param shown the file name to use in findings */
export function readPulumiFile(path: string, shown: string): PulumiFile {
  const read = readText(path, shown);
  if (!read.ok) return read;
  const { text } = read;
  if (path.endsWith(".json")) return parseJson(text, shown);
  const content = parseOnce(text, shown);
  if (!content.ok) return content;
  const line = rejectedTab(text);
  const tab: Finding = {
    path: `${shown}:${line}`,
    rule: "yaml",
    severity: "error",
    message: "Pulumi cannot read a tab in a line's indentation, even if the line is empty or a comment",
    remedy: "remove the tab, or replace it with spaces",
  };
  return { ...content, text, findings: line === undefined ? [] : [tab] };
}

function parseJson(text: string, path: string): PulumiFile {
  try {
    return { ok: true, value: JSON.parse(text.replace(/^\ufeff/, "")), text, findings: [] };
  } catch (error) {
    // The parser's message quotes the source, which may contain a password.
    const offset = /position (\d+)/.exec(String(error))?.[1];
    const line = offset === undefined ? "" : `:${text.slice(0, Number(offset)).split("\n").length}`;
    const problem = {
      message: "not valid JSON",
      remedy: "correct the file; JSON has no comments or trailing commas",
    };
    return { ok: false, findings: [{ path: path + line, rule: "yaml", severity: "error", ...problem }] };
  }
}
