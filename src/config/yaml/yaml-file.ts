import { isUtf8 } from "node:buffer";
import { closeSync, openSync, readSync } from "node:fs";
import { LineCounter, parseDocument } from "yaml";
import type { Finding } from "../findings.js";
import { badMerges, checkNodes } from "./yaml-nodes.js";
import { unportableInput } from "./yaml-portable.js";
import { yamlProblems } from "./yaml-problems.js";

/** The content of a YAML file, or the findings that prevented reading it. */
export type YamlContent =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly findings: readonly Finding[]; readonly isMissing?: boolean };

/** Maximum file size in bytes, enough for 3,000 servers. Worst-case parsing at this size takes seconds. */
export const maxFileBytes = 1024 ** 2;

/** The last content of each file, by its name in findings. One command reads the stack file several times. */
const parsed = new Map<string, { readonly text: string; readonly content: YamlContent }>();

/** Reads a UTF-8 file of limited size. @param shown the file name to use in findings */
export function readText(
  path: string,
  shown: string,
): { readonly ok: true; readonly text: string } | Extract<YamlContent, { ok: false }> {
  let bytes: Buffer;
  try {
    bytes = readUpToLimit(path);
  } catch (error) {
    return { ok: false, findings: [unreadable(shown, error)], isMissing: isMissing(error) };
  }
  if (bytes.length > maxFileBytes) return { ok: false, findings: [tooLarge(shown)] };
  if (!isUtf8(bytes)) return { ok: false, findings: [notText(shown)] };
  return { ok: true, text: bytes.toString("utf8") };
}

/** Reads a YAML file. @param shown the file name to use in findings */
export function readYaml(path: string, shown: string): YamlContent {
  const read = readText(path, shown);
  return read.ok ? parseOnce(read.text, shown) : read;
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
  return {
    ok: false,
    findings: (deep.length > 0 ? deep : problems.slice(0, document.errors.length > 0 ? 1 : undefined)).map(
      ({ offset, ...problem }) => ({
        path: `${shown}:${Math.max(1, lines.linePos(offset).line)}`,
        severity: "error" as const,
        ...problem,
      }),
    ),
  };
}

/** Reads at most one byte more than the size limit, because a device or pipe may never reach end-of-file. */
function readUpToLimit(path: string): Buffer {
  const bytes = Buffer.allocUnsafe(maxFileBytes + 1);
  const file = openSync(path, "r");
  try {
    let length = 0;
    for (let read = -1; read !== 0 && length < bytes.length; length += read)
      read = readSync(file, bytes, length, bytes.length - length, null);
    return bytes.subarray(0, length);
  } finally {
    closeSync(file);
  }
}

function tooLarge(path: string): Finding {
  return {
    path,
    rule: "too-large",
    severity: "error",
    message: "the file is too large",
    found: "more than 1MiB",
    allowed: "1MiB, which is enough for 3,000 servers",
    remedy:
      "check that this is a stack file or an inventory; if it is, move networks that do not share servers to separate stacks",
  };
}

function notText(path: string): Finding {
  return {
    path,
    rule: "yaml",
    severity: "error",
    message: "the file is not UTF-8 text",
    remedy: "save the file as UTF-8",
  };
}

const reasons: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EISDIR: "the path is a directory",
  ELOOP: "too many levels of symbolic links",
};

const isMissing = (error: unknown): boolean => ["ENOENT", "ENOTDIR"].includes(Object(error).code);

function unreadable(path: string, error: unknown): Finding {
  const code = error instanceof Error && "code" in error ? String(error.code) : "unknown";
  const missing = isMissing(error);
  return {
    path,
    rule: "file",
    severity: "error",
    message: missing ? "file not found" : "the file cannot be read",
    ...(missing ? {} : { found: Object.hasOwn(reasons, code) ? reasons[code] : code }),
    remedy: missing
      ? "create the file, or correct the path. An inventory path is relative to the project directory"
      : "specify a file that the current user can read",
  };
}
