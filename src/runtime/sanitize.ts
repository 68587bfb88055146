/*
 * Escapes untrusted text (from servers, packages and the stack file) for display. Terminals interpret some characters,
 * CI runners interpret some lines, and other characters can mislead a reader. JSON escapes are used, so that an
 * escaped JSON document still parses to the same value.
 */

/** Control and format characters: terminal controls, bidirectional controls, invisible characters, line breaks. */
const hidden = String.raw`[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]`;

/** The first character of a CI command: `::set-env …::` at the start of a line, `##[…]` or `##vso[…]` anywhere. */
const commands = String.raw`(?<=^[^\S\n]*):(?=:[a-z][^\n]*::)|#(?=#[a-z]*\[)`;

/** The allowed ANSI codes: text colours, bold and dim. Background colours and black could hide text. */
const colour = "(?:[0-2]|22|39|[39][1-6])";
const colours = String.raw`\u001b\[(?:0?${colour}(?:;0?${colour})*)?m`;

const inLine = new RegExp(`${hidden}|${commands}`, "gimu");
const inLines = new RegExp(String.raw`(?![\n\t])${hidden}|${commands}`, "gimu");
const inColouredLines = new RegExp(String.raw`(${colours})|(?![\n\t])${hidden}|${commands}`, "gimu");

/** Escapes inline text, such as a table cell or a value in a message. */
export function sanitize(text: string): string {
  return text.replace(inLine, escaped);
}

/** Escapes multi-line text, preserving newlines and tabs. */
export function sanitizeLines(text: string): string {
  return text.replace(inLines, escaped);
}

/** Escapes multi-line text, preserving colours. */
export function sanitizeColouredLines(text: string): string {
  return text.replace(inColouredLines, (found, kept: string | undefined) => kept ?? escaped(found));
}

const short: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

function escaped(character: string): string {
  const units = character.split("").map((unit) => unit.charCodeAt(0).toString(16).padStart(4, "0"));
  return short[character] ?? units.map((unit) => `\\u${unit}`).join("");
}
