/** The one parser of the JSON that users bring. */

import { type JSONVisitor, printParseErrorCode, visit } from "jsonc-parser";
import { FileError } from "./file-error.js";
import { inputLimits } from "./limits.js";
import { describeLookalike, lookalike } from "./lookalikes.js";

/** How a JSON file is parsed. */
export interface JsonOptions {
  /** Default: `inputLimits.nesting`. */
  readonly maxDepth?: number;
  /** `last` is for the file of another program, which uses the last value. Default: `refuse`. */
  readonly duplicateKeys?: "refuse" | "last";
}

/** Parses JSON as RFC 8259 defines it. @throws FileError with the line, the column and the cause */
export function parseJson(text: string, options: JsonOptions = {}): unknown {
  checkJson(text, options);
  return JSON.parse(text);
}

/**
 * Returns the text of each value of a JSON object, without the whitespace between its tokens. Numbers, escape sequences
 * and the order of keys stay as they are written. Undefined if the text is JSON, but not an object.
 * @throws FileError like {@link parseJson}
 */
export function jsonMembers(text: string, options: JsonOptions = {}): Map<string, string> | undefined {
  const keys = checkJson(text, options);
  if (!text.trimStart().startsWith("{")) return undefined;
  return new Map(
    keys.map(({ name, end }, index) => {
      const written = text.slice(end, keys[index + 1]?.start);
      const compact = written.replace(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, "$1");
      // A colon precedes the value, and a comma or the closing brace follows it.
      return [name, compact.slice(1, -1)];
    }),
  );
}

/** Returns the keys of the outermost object. `JSON.parse` alone gives no position, and its messages quote the text. */
function checkJson(
  text: string,
  { maxDepth = inputLimits.nesting.most, duplicateKeys = "refuse" }: JsonOptions,
) {
  const keys: { readonly name: string; readonly start: number; readonly end: number }[] = [];
  /** The keys so far of each open object or array. */
  const open: Set<string>[] = [];
  const refuse = (offset: number, problem: string, remedy: string, reason?: FileError["reason"]): never => {
    const lines = text.slice(0, offset).split(/\r\n?|\n/);
    const place = `line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`;
    throw new FileError(`${place} ${problem}`, remedy, reason);
  };
  const begin = (offset: number) => {
    if (open.push(new Set()) > maxDepth)
      refuse(offset, `is nested more than ${maxDepth} levels deep`, "use fewer levels", "too-large");
  };
  const requireUnicode = (value: unknown, offset: number) => {
    if (typeof value === "string" && !value.isWellFormed())
      refuse(offset, "has half of a surrogate pair", "write the character itself");
  };
  const visitor: JSONVisitor = {
    onObjectBegin: begin,
    onArrayBegin: begin,
    onObjectEnd: () => open.pop(),
    onArrayEnd: () => open.pop(),
    onLiteralValue: requireUnicode,
    onObjectProperty(name, start, length) {
      requireUnicode(name, start);
      if (duplicateKeys === "refuse" && open.at(-1)?.has(name))
        refuse(start, "has a duplicate key", "remove one of the duplicate keys");
      open.at(-1)?.add(name);
      if (open.length === 1) keys.push({ name, start, end: start + length });
    },
    onError(code, offset, length) {
      const { found, remedy } = syntaxProblem(printParseErrorCode(code), text, offset, offset + length);
      refuse(offset, `is not valid JSON: ${found}`, remedy);
    },
  };
  visit(text, visitor, { disallowComments: true });
  return keys;
}

type ErrorName = ReturnType<typeof printParseErrorCode>;

const syntaxProblems: Partial<Record<ErrorName, readonly [found: string, remedy: string]>> = {
  InvalidSymbol: ["text that is not in double quotes", "put keys and strings in double quotes"],
  InvalidCommentToken: ["a comment", "remove the comment"],
  ColonExpected: ["a colon is missing", "add the colon"],
  CommaExpected: ["a comma is missing", "add the comma, or put a number with a leading zero in quotes"],
  EndOfFileExpected: ["text after the end of the value", "keep one value in the file"],
  UnexpectedEndOfString: ["a string without its closing quote", "close it, and write a line break as \\n"],
  InvalidEscapeCharacter: ["an invalid escape sequence", "write a backslash as \\\\"],
  InvalidUnicode: ["an invalid escape sequence", "write a backslash as \\\\"],
  InvalidCharacter: ["a control character in a string", "write a tab as \\t"],
};

/** @param start the offset of the token that the parser did not expect */
function syntaxProblem(name: ErrorName, text: string, start: number, end: number) {
  const token = text.slice(start, end);
  if (text.includes("\0"))
    return { found: "a NUL character, as in UTF-16", remedy: "save the file as UTF-8" };
  const typed = name === "InvalidSymbol" && describeLookalike(token.match(lookalike)?.[0] ?? "");
  if (typed) return typed;
  if (end === text.length && (token === "" || name === "UnexpectedEndOfString"))
    return { found: "the text is empty or truncated", remedy: "use the complete file" };
  if (/^[\]}]$/.test(token) && text.slice(0, start).trimEnd().endsWith(","))
    return { found: `a comma before ${token}`, remedy: "remove the comma after the last item" };
  const [found, remedy] = syntaxProblems[name] ?? ["an unexpected character", "correct the line"];
  return { found, remedy };
}
