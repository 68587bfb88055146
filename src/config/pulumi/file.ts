import { FileError, tryFile } from "../../files/file-error.js";
import { parseJson } from "../../files/json.js";
import { readText } from "../../files/read.js";
import { type Finding, fileFinding } from "../findings.js";
import { parseOnce } from "../yaml/yaml-file.js";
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
  const read = tryFile(() => {
    const text = readText(path);
    return path.endsWith(".json")
      ? { ok: true as const, value: parseJson(text), text, findings: [] }
      : parseYaml(text, shown);
  });
  return read instanceof FileError ? { ok: false, findings: [fileFinding(shown, read)] } : read;
}

function parseYaml(text: string, shown: string): PulumiFile {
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
