/**
 * Returns the distinct paths that a Solidity source imports, in order: `import "a";`, `import "a" as x;`,
 * `import * as x from "a";` and `import {x} from "a";` (Solidity 0.4-0.6, Importing other Source Files). Comments and
 * string literals are skipped.
 */
export function importsOf(source: string): string[] {
  const found = [...source.matchAll(statements)].flatMap(({ groups }) => groups?.path ?? []);
  return [...new Set(found)];
}

const comment = String.raw`\/\/[^\n\r]*|\/\*[\s\S]*?\*\/`;
const text = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;
const imported = String.raw`\bimport\b(?:[^"';/]|${comment})*?(?<quote>["'])(?<path>[^"'\n]*)\k<quote>`;

/** Comments come first and string literals are matched too, so that no import inside of them is found. */
const statements = new RegExp(`${comment}|${imported}|${text}`, "g");
