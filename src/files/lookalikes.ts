/** Characters that web pages, office programs and input methods put in the place of ASCII syntax. */
const lookalikes: readonly (readonly [characters: RegExp, name: string, remedy: string])[] = [
  [/[\u00a0\u202f]/, "a no-break space", "replace it with an ordinary space"],
  [/[\u2000-\u200a\u3000]/, "a Unicode space", "replace it with an ordinary space"],
  [/[\u200b-\u200f\u2060\ufeff]/, "an invisible character", "remove it"],
  [/\uff1a/, "a full-width colon", "replace it with an ASCII colon"],
  [/\uff0c/, "a full-width comma", "replace it with an ASCII comma"],
  [/[\u2018\u2019\u201c-\u201e]/, "a typographic quote", "replace it with a straight double quote"],
];

/** Matches each of these characters. */
export const lookalike = new RegExp(lookalikes.map(([characters]) => characters.source).join("|"), "g");

/** Describes such a character, as in `a no-break space (U+00A0)`. Undefined for any other. */
export function describeLookalike(character: string): { found: string; remedy: string } | undefined {
  const row = lookalikes.find(([characters]) => characters.test(character));
  const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
  return row && { found: `${row[1]} (U+${code})`, remedy: row[2] };
}
