import { describeLookalike, lookalike } from "./lookalikes.js";

/** A character that YAML reads as text, although it stands for syntax. */
interface Lookalike {
  readonly offset: number;
  readonly message: string;
  readonly remedy: string;
}

const space = "[\\u00a0\\u2000-\\u200f\\u202f\\u2060\\u3000]";

/** The places where such a character stands for syntax. Elsewhere, it is part of a user's text. */
const asSyntax = new RegExp(
  [
    `(?<=^|[ :,[{"']|^ *-)${space}`,
    `${space}(?=$|[ #:,\\]}])`,
    "(?<=(^[ -]*|\\{ *)[\\w:.-]+)\\uff1a",
    "(?<=[[{][ -~]*)\\uff0c",
    "(?<=(: |- |[[,]) *)[\\u2018\\u201c](?=.*[\\u2019\\u201d] *($|[#,\\]}]))",
  ].join("|"),
  "my",
);

/** Finds a character between two offsets that looks like YAML's syntax, and would become part of a key or a value. */
export function lookalikeIn(text: string, start: number, end: number): Lookalike | undefined {
  for (const { index, 0: character } of text.slice(start, end).matchAll(lookalike)) {
    asSyntax.lastIndex = start + index;
    const typed = asSyntax.test(text) && describeLookalike(character);
    if (!typed) continue;
    return {
      offset: start + index,
      message: `the line has ${typed.found}, which YAML reads as text`,
      remedy: `${typed.remedy}. If it belongs to a value, put the value in quotes`,
    };
  }
  return undefined;
}

/** Like {@link lookalikeIn}, for the whole lines of a syntax error. */
export function lookalikeNear(text: string, start: number, end: number): Lookalike | undefined {
  const lineEnd = text.indexOf("\n", end);
  return lookalikeIn(text, text.lastIndexOf("\n", start) + 1, lineEnd < 0 ? text.length : lineEnd);
}
