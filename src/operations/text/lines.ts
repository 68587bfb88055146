import { messageOf } from "../../runtime/ssh/errors.js";

/** Joins lines and groups of lines, and ends each line with a newline. Skips `false`. */
export function joinLines(...parts: readonly (string | false | readonly string[])[]): string {
  return parts
    .flatMap((part) => (part === false ? [] : part))
    .map((line) => `${line}\n`)
    .join("");
}

/** Formats a title with one indented line per item, without a final newline. */
export function listText(title: string, items: readonly string[]): string {
  return [title, ...items].join("\n  ");
}

/** Returns the first line of an error message, which states what failed. Server output follows on later lines. */
export function firstLine(error: unknown): string {
  return messageOf(error).split("\n", 1).join();
}

/** Joins the lines of a message with colons, for a table cell or a list entry. */
export function onOneLine(message: string): string {
  return message.replaceAll(/\s*\n\s*/g, ": ");
}

/** Indents continuation lines, so that quoted server output cannot be mistaken for CLI output. */
export function quotedText(message: string): string {
  return message.replace(/\n(?=\S)/g, "\n  ");
}
