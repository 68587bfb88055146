import { escapeKey } from "properties-file/escape";
import { Properties, type PropertyNode } from "properties-file/parser";
import type { Finding } from "../../../../../config/findings.js";
import { propertyValue } from "../../../../../protocols/formats/properties.js";
import { keyFinding } from "../findings.js";
import type { Overlaid, OverlayChange } from "./types.js";

/** Parses a `.properties` file like `java.util.Properties.load`. The last value of a key wins. */
export function readProperties(text: string): Map<string, string> {
  return new Map(properties(text).map(({ key, value }) => [key, value]));
}

/**
 * Sets properties by key, preserving comments, order and all other lines. A missing key is appended and reported as a
 * warning, because a release may have renamed the key. If a key occurs more than once, the last occurrence is set,
 * because Java uses that one. Duplicate keys are also reported as warnings.
 */
export function overlayProperties(
  file: string,
  text: string,
  values: Readonly<Record<string, string>>,
): Overlaid {
  const found = properties(text);
  const changes: OverlayChange[] = [];
  const findings: Finding[] = [];
  const edits: { readonly of: PropertyNode; readonly line: string }[] = [];
  const added: string[] = [];
  for (const [key, value] of Object.entries(values)) {
    const same = found.filter((one) => one.key === key);
    const last = same.at(-1);
    if (same.length > 1) findings.push(duplicateKey(file, key, same));
    if (last === undefined) {
      findings.push(missing(file, key, value));
      added.push(`${escapeKey(key, true)}=${propertyValue(value)}`);
      changes.push({ file, key, to: value });
    } else if (last.value !== value) {
      edits.push({ of: last, line: lineWithValue(last, value) });
      changes.push({ file, key, from: last.value, to: value });
    }
  }
  // Lines alternate with their terminators, which may be mixed.
  const parts = text.split(/(\r\n|\r|\n)/);
  for (const { of, line } of edits.sort((a, b) => b.of.startingLineNumber - a.of.startingLineNumber))
    parts.splice(2 * (of.startingLineNumber - 1), 2 * of.rawLines.length - 1, line);
  let result = parts.join("");
  const end = /\r\n/.test(text) ? "\r\n" : "\n";
  if (added.length > 0)
    result = `${terminateLastLine(result, end)}# Added by consortium.${end}${added.join(end)}${end}`;
  return { text: result, changes, findings };
}

/** Terminates the last line, so that it does not continue into appended text. */
function terminateLastLine(text: string, end: string): string {
  if (text === "") return "";
  const whole = /[\r\n]$/.test(text) ? text : `${text}${end}`;
  // A trailing backslash would continue into the next line.
  const last = whole.replace(/(\r\n|\r|\n)$/, "");
  return /(^|[^\\])(\\\\)*\\$/.test(last) ? `${whole}${end}` : whole;
}

/** Parses the properties in file order. */
function properties(text: string): PropertyNode[] {
  const normalized = text
    // The library throws on a malformed `\u`, as in a Windows path. The other properties are still needed.
    .replace(/\\(?:(u)(?![0-9A-Fa-f]{4})|[\s\S])/g, (sequence, letter?: string) => letter ?? sequence)
    // Java reads a byte order mark as part of the first key, and the library would skip it.
    .replace(/^\uFEFF/, "\\uFEFF")
    // Without this, a continuation at the end of the file would include the final line terminator.
    .replace(/(\r\n|\r|\n)$/, "");
  const found = new Properties(normalized).getProperties();
  // Java ignores a first line with only a backslash, so the next line may be a comment.
  const empty = found.find(({ rawLines }) => /^[ \t\f]*\\$/.test(rawLines[0] ?? ""));
  if (!empty) return found;
  return properties(
    text
      .split(/\r\n|\r|\n/)
      .with(empty.startingLineNumber - 1, "")
      .join("\n"),
  );
}

/** Returns a property's line with a new value. Its indentation, key and separator stay as written. */
function lineWithValue(property: PropertyNode, value: string): string {
  const { leadingWhitespace, escapedKey, separatorLeading, separatorChar, separatorTrailing } = property;
  const separator = separatorChar ?? (separatorLeading === "" || /^[=:]/.test(value) ? "=" : "");
  return (
    leadingWhitespace + escapedKey + separatorLeading + separator + separatorTrailing + propertyValue(value)
  );
}

function missing(file: string, key: string, value: string): Finding {
  return keyFinding("overlay-missing", { file, line: 1 }, key, {
    message: `the file has no key ${key}; ${key}=${value} is appended`,
    remedy: "check whether this release of the package renamed the key",
  });
}

function duplicateKey(file: string, key: string, same: readonly PropertyNode[]): Finding {
  const lines = same.map(({ startingLineNumber }) => startingLineNumber);
  return keyFinding("overlay-twice", { file, line: lines.at(-1) ?? 1 }, key, {
    message: `the key ${key} occurs ${same.length} times; the last occurrence takes effect and is set`,
    found: `lines ${lines.join(", ")}`,
    remedy: "ask the vendor which of the values is intended",
  });
}
