import { CST, Lexer } from "yaml";
import { type InputLimit, inputLimits } from "./limits.js";

/** The tokens of which a map's entry can have two: one for its key, and one for its value. */
const paired = /scalar|anchor|tag/;
const blank = /space|newline|comment/;

/**
 * Returns the limit that a YAML text certainly exceeds. The parser would take seconds and hundreds of MiB to build its
 * tree. A text that passes can still exceed one, by its indentation or its aliases.
 */
export function exceededYamlLimit(
  text: string,
  values: InputLimit,
): { readonly limit: "nesting" | "values"; readonly line: number } | undefined {
  const counts = new Map<string, number>();
  let depth = 0;
  let line = 1;
  let isContent = false;
  for (const token of new Lexer().lex(text)) {
    // The content of a plain or block scalar follows a marker, and can look like any token.
    const type: string = isContent ? "space" : (CST.tokenType(token) ?? "invalid");
    isContent = type === "scalar";
    if (type === "flow-map-start" || type === "flow-seq-start") depth += 1;
    if (type === "flow-map-end" || type === "flow-seq-end") depth -= 1;
    if (type === "flow-error-end") depth = 0;
    if (depth > inputLimits.nesting.most) return { limit: "nesting", line };
    const count = (counts.get(type) ?? 0) + 1;
    counts.set(type, count);
    if (!blank.test(type) && count > (paired.test(type) ? 2 : 1) * values.most)
      return { limit: "values", line: 1 };
    if (token.includes("\n")) line += token.split("\n").length - 1;
  }
  return undefined;
}
