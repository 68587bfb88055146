import type { Finding } from "../../../../config/findings.js";
import { keyFinding } from "../findings.js";
import type { Overlaid, OverlayChange } from "./types.js";

/** A property and the text range of its value. */
interface Property {
  readonly key: string;
  readonly value: string;
  /** First line, 1-based. */
  readonly line: number;
  /** Start of the value's range, which includes escapes and continuation lines. */
  readonly from: number;
  readonly to: number;
  /** Separator to insert before a new value: `=` if the line ends after the key. */
  readonly separator: "" | "=";
}

/** Parses a `.properties` file like `java.util.Properties.load`. The last value of a key wins. */
export function readProperties(text: string): Map<string, string> {
  return new Map(properties(text).map(({ key, value }) => [key, value]));
}

/**
 * Sets properties by key, preserving comments, order and all other lines. A missing key is appended, with a warning,
 * because a release may have renamed it. For a duplicate key the last occurrence, which Java uses, is set, with a
 * warning.
 */
export function overlayProperties(
  file: string,
  text: string,
  values: Readonly<Record<string, string>>,
): Overlaid {
  const found = properties(text);
  const changes: OverlayChange[] = [];
  const findings: Finding[] = [];
  const edits: { from: number; to: number; text: string }[] = [];
  const added: string[] = [];
  for (const [key, value] of Object.entries(values)) {
    const same = found.filter((one) => one.key === key);
    const last = same.at(-1);
    if (same.length > 1) findings.push(duplicateKey(file, key, same));
    if (last === undefined) {
      findings.push(missing(file, key, value));
      added.push(`${escapedKey(key)}=${escapedValue(value)}`);
      changes.push({ file, key, to: value });
    } else if (last.value !== value) {
      edits.push({ from: last.from, to: last.to, text: last.separator + escapedValue(value) });
      changes.push({ file, key, from: last.value, to: value });
    }
  }
  let result = text;
  for (const edit of edits.sort((a, b) => b.from - a.from))
    result = result.slice(0, edit.from) + edit.text + result.slice(edit.to);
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

/** A line joined with its continuation lines, without their leading whitespace. */
interface LogicalLine {
  readonly text: string;
  /** File offset of each character. */
  readonly at: readonly number[];
  /** First line, 1-based. */
  readonly line: number;
  /** File offset of its end, before the line terminator. */
  readonly end: number;
}

/** Parses the properties in file order (java.util.Properties, load). */
function properties(text: string): Property[] {
  return logicalLines(text).map(({ text: whole, at, line, end }) => {
    // The key ends at the first unescaped separator or whitespace.
    const keyEnd = /^(?:\\[\s\S]?|[^\\=: \t\f])*/.exec(whole)?.[0].length ?? 0;
    const valueFrom = keyEnd + (/^[ \t\f]*[=:]?[ \t\f]*/.exec(whole.slice(keyEnd))?.[0].length ?? 0);
    return {
      key: unescaped(whole.slice(0, keyEnd)),
      value: unescaped(whole.slice(valueFrom)),
      line,
      from: valueFrom === 0 ? (at[0] ?? end) : (at[valueFrom - 1] ?? 0) + 1,
      to: end,
      separator: keyEnd === whole.length ? "=" : "",
    };
  });
}

/** Returns the lines that are neither blank nor comments (java.util.Properties, LineReader). */
function logicalLines(text: string): LogicalLine[] {
  const found: LogicalLine[] = [];
  let letters = "";
  let at: number[] = [];
  let first = 1;
  let line = 1;
  for (let start = 0; start < text.length; ) {
    const { content, next } = physicalLine(text, start);
    const blanks = /^[ \t\f]*/.exec(content)?.[0].length ?? 0;
    const words = content.slice(blanks);
    const comment = letters === "" && /^[#!]/.test(words);
    if (letters === "") first = line;
    const goesOn = !comment && /(?:^|[^\\])(?:\\\\)*\\$/.test(words);
    const kept = comment ? "" : goesOn ? words.slice(0, -1) : words;
    letters += kept;
    at = at.concat(positions(start + blanks, kept));
    if (letters !== "" && (!goesOn || next >= text.length)) {
      found.push({ text: letters, at, line: first, end: start + content.length });
      letters = "";
      at = [];
    }
    start = next;
    line++;
  }
  return found;
}

function positions(from: number, letters: string): number[] {
  return letters.split("").map((_, index) => from + index);
}

/** Returns the line at `start` and the offset of the next line. */
function physicalLine(text: string, start: number): { content: string; next: number } {
  const content = /^[^\r\n]*/.exec(text.slice(start))?.[0] ?? "";
  const end = start + content.length;
  return { content, next: end + (text.startsWith("\r\n", end) ? 2 : 1) };
}

const escapes: Readonly<Record<string, string>> = { t: "\t", n: "\n", r: "\r", f: "\f" };

const escapePattern = /\\(?:u([0-9A-Fa-f]{4})|([\s\S])|$)/g;

function unescaped(text: string): string {
  return text.replace(escapePattern, (_, hex?: string, letter?: string) => {
    if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
    return letter === undefined ? "" : (escapes[letter] ?? letter);
  });
}

/** Escapes like Java's `store`. Java reads these files as ISO 8859-1, so non-ASCII characters are escaped. */
function escapedValue(value: string): string {
  const escaped = value.replace(/[\\\t\n\r\f]/g, (letter) => {
    const name = Object.entries(escapes).find(([, real]) => real === letter)?.[0];
    return `\\${name ?? letter}`;
  });
  return ascii(escaped.replace(/^ +/, (blanks) => blanks.replaceAll(" ", "\\ ")));
}

function escapedKey(key: string): string {
  return key.replace(/[\s\S]/g, (letter) => (/[ =:#!]/.test(letter) ? `\\${letter}` : escapedValue(letter)));
}

function ascii(text: string): string {
  return [...text]
    .flatMap((letter) => letter.split(""))
    .map((unit) =>
      /[\x20-\x7e]/.test(unit)
        ? unit
        : `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0").toUpperCase()}`,
    )
    .join("");
}

function missing(file: string, key: string, value: string): Finding {
  return keyFinding("overlay-missing", { file, line: 1 }, key, {
    message: `the file has no key ${key}; ${key}=${value} is appended`,
    remedy: "check whether this release of the package renamed the key",
  });
}

function duplicateKey(file: string, key: string, same: readonly Property[]): Finding {
  const [last] = same.slice(-1);
  return keyFinding("overlay-twice", { file, line: last?.line ?? 1 }, key, {
    message: `the key ${key} occurs ${same.length} times; the last occurrence takes effect and is set`,
    found: `lines ${same.map(({ line }) => line).join(", ")}`,
    remedy: "ask the vendor which one is intended",
  });
}
