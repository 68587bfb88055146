import type { ErrorCode } from "yaml";
import { tooDeep, type YamlProblem } from "./yaml-nodes.js";

const invalid = (found: string, remedy = "correct the line") => ({
  rule: "yaml",
  message: "not valid YAML",
  found,
  remedy,
});

const inQuotes = "quote the string";
const indent = "indent all entries of a map or list equally, with spaces";

/** Findings by parser error code. */
export const yamlProblems: Readonly<Record<ErrorCode, Omit<YamlProblem, "offset">>> = {
  ALIAS_PROPS: invalid("an alias (*) with an anchor or a tag", inQuotes),
  BAD_ALIAS: invalid("an alias (*) or an anchor (&) with an invalid name", inQuotes),
  BAD_COLLECTION_TYPE: invalid("a tag (!) that does not match its value", "remove the tag"),
  BAD_DIRECTIVE: invalid("an unknown directive (%)", "remove the directive"),
  BAD_DQ_ESCAPE: invalid("an invalid escape sequence", "write a backslash as \\\\, or use single quotes"),
  BAD_INDENT: invalid("incorrect indentation", indent),
  BAD_PROP_ORDER: invalid("an anchor (&) or a tag (!) in the wrong place", inQuotes),
  BAD_SCALAR_START: invalid("a string that starts with a reserved character", inQuotes),
  BLOCK_AS_IMPLICIT_KEY: invalid("a second colon or a list in one line", `${inQuotes}, or start a new line`),
  BLOCK_IN_FLOW: invalid(
    "an indented map or list inside braces or brackets",
    "write the inner map or list in braces or brackets too",
  ),
  DUPLICATE_KEY: { rule: "yaml", message: "duplicate key", remedy: "remove one of the duplicate keys" },
  IMPOSSIBLE: invalid("input that cannot be parsed"),
  KEY_OVER_1024_CHARS: invalid("a key of more than 1024 characters", "shorten the key"),
  MISSING_CHAR: invalid(
    "a quote, colon, comma, bracket or brace is missing",
    "add the missing character, which may belong on the previous line",
  ),
  MULTILINE_IMPLICIT_KEY: invalid("a key that spans several lines", "write `key: value` on one line"),
  MULTIPLE_ANCHORS: invalid("a value with two anchors (&)", inQuotes),
  MULTIPLE_DOCS: invalid("a second document (---)", "keep one document in the file"),
  MULTIPLE_TAGS: invalid("a value with two tags (!)", inQuotes),
  NON_STRING_KEY: invalid("a key that is not a string", "put the key in quotes"),
  RESOURCE_EXHAUSTION: tooDeep,
  TAB_AS_INDENT: invalid("a tab used as indentation", indent),
  TAG_RESOLVE_FAILED: invalid("an unknown tag (!)", inQuotes),
  UNEXPECTED_TOKEN: invalid("an unexpected character", inQuotes),
};
