import { undecodedLine } from "../../../topology/wefe/plan/package/text.js";
import { type InterpolationProblem, interpolate, type Lookup } from "./interpolate.js";
import type { VariableSource } from "./variable.js";

/** The variables of an `.env` file, and the lines that cannot be read. */
export interface EnvFile {
  readonly values: Readonly<Record<string, string>>;
  readonly problems: readonly EnvFileProblem[];
}

/** A syntax error, a value that is not UTF-8, or a reference to an unset variable. */
export type EnvFileProblem =
  | { readonly kind: "encoding"; readonly line: number }
  | { readonly kind: "syntax"; readonly line: number; readonly message: string }
  | {
      readonly kind: "variable";
      readonly line: number;
      readonly written: VariableSource;
      readonly problem: InterpolationProblem;
    };

/** The value syntax: `raw` is literal, `compose` follows Compose's rules. */
export type EnvFormat = "compose" | "raw";

/**
 * Parses an `.env` or `env_file` as Compose does (compose-go, dotenv/parser.go): comments, `export`, `KEY=value` and
 * `KEY: value`, quotes, escapes in double quotes, and interpolation outside single quotes. A key without a value is
 * inherited from `outside`. Variables resolve from the preceding lines first, then from `outside`.
 */
export function parseEnvFile(text: string, outside: Lookup, format: EnvFormat = "compose"): EnvFile {
  const values: Record<string, string> = {};
  const problems: EnvFileProblem[] = [];
  const lookup: Lookup = (name) => values[name] ?? outside(name);
  const lines = text.replace(/^\ufeff/, "").split(/\r?\n/);
  for (let at = 0; at < lines.length; at++) {
    const line = (lines[at] ?? "").trimStart();
    const number = at + 1;
    if (line === "" || line.startsWith("#")) continue;
    const match = /^(?:export\s+)?([\w.\-[\]]+)\s*(?:([=:])\s*(.*))?$/.exec(line.trimEnd());
    const [, key, sign, rest = ""] = match ?? [];
    if (key === undefined) {
      problems.push({ kind: "syntax", line: number, message: "expected KEY=value" });
      continue;
    }
    if (sign === undefined) {
      const value = outside(key);
      if (value !== undefined) values[key] = value;
      continue;
    }
    const set = (written: string, value = written) => {
      values[key] = value;
      const undecoded = undecodedLine(written);
      if (undecoded >= 0) problems.push({ kind: "encoding", line: number + undecoded });
    };
    if (format === "raw") {
      set(line.slice(line.indexOf(sign) + 1));
      continue;
    }
    const quote = /^["']/.exec(rest)?.[0];
    let written = rest;
    // A quoted value may span several lines.
    while (quote !== undefined && endOfQuoted(written, quote) < 0 && at + 1 < lines.length)
      written += `\n${lines[++at] ?? ""}`;
    const end = quote === undefined ? -1 : endOfQuoted(written, quote);
    if (quote !== undefined && end < 0) {
      problems.push({ kind: "syntax", line: number, message: `missing closing ${quote}` });
      continue;
    }
    if (quote === "'") set(written.slice(1, end).replaceAll("\\'", "'"));
    else {
      const plain =
        quote === undefined ? (written.split(" #")[0] ?? "").trimEnd() : unescaped(written.slice(1, end));
      const result = interpolate(plain, lookup);
      set(plain, result.text);
      const place = { line: number, written: { key, text: plain } };
      problems.push(...result.problems.map((problem) => ({ kind: "variable" as const, ...place, problem })));
    }
  }
  return { values, problems };
}

function endOfQuoted(text: string, quote: string): number {
  for (let at = 1; at < text.length; at++) {
    if (text[at] === "\\") at++;
    else if (text[at] === quote) return at;
  }
  return -1;
}

const escapes: Readonly<Record<string, string>> = {
  a: "\u0007",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  '"': '"',
  "\\": "\\",
  // Compose does not interpolate an escaped dollar sign.
  $: "$$",
};

function unescaped(text: string): string {
  return text.replace(/\\([abfnrtv"\\$])/g, (_, letter: string) => escapes[letter] ?? letter);
}
