/** A required signer, e.g. `Org1MSP.peer`. */
export interface Principal {
  readonly mspId: string;
  readonly role: string;
}

/** The principals in a policy expression, or its syntax error. */
export type PolicyReading =
  | { readonly ok: true; readonly principals: readonly Principal[] }
  | { readonly ok: false; readonly problem: string };

const tokenPattern = /\s*(?:(AND|OR|OutOf)(?=\s*\()|(\d+)|'([^']*)'|([(),]))/iy;

type Token =
  | { readonly kind: "gate"; readonly text: string }
  | { readonly kind: "number"; readonly text: string }
  | { readonly kind: "principal"; readonly text: string }
  | { readonly kind: "mark"; readonly text: string };

class Problem extends Error {}

/** Maximum nesting depth of gates. Deeper policies are unreadable, and peers evaluate them recursively. */
const maxDepth = 32;

/** Parses a signature policy: AND, OR and OutOf over 'MSP.role' (Fabric docs, endorsement-policies.rst). */
export function readPolicy(text: string): PolicyReading {
  try {
    const tokens = tokensOf(text);
    const principals = readTerm(tokens, 1);
    const rest = tokens.shift();
    if (rest) throw new Problem(`unexpected "${rest.text}" after the end`);
    return { ok: true, principals };
  } catch (error) {
    if (error instanceof Problem) return { ok: false, problem: error.message };
    throw error;
  }
}

function tokensOf(text: string): Token[] {
  const pattern = new RegExp(tokenPattern);
  const tokens: Token[] = [];
  const end = text.trimEnd().length;
  while (pattern.lastIndex < end) {
    const start = pattern.lastIndex;
    const match = pattern.exec(text);
    if (!match) throw new Problem(`syntax error at "${text.slice(start, start + 20)}"`);
    const [, gate, number, principal, mark] = match;
    if (gate !== undefined) tokens.push({ kind: "gate", text: gate });
    else if (number !== undefined) tokens.push({ kind: "number", text: number });
    else if (principal !== undefined) tokens.push({ kind: "principal", text: principal });
    else tokens.push({ kind: "mark", text: mark ?? "" });
  }
  return tokens;
}

function readTerm(tokens: Token[], depth: number): Principal[] {
  if (depth > maxDepth) throw new Problem(`nested deeper than ${maxDepth} levels`);
  const token = tokens.shift();
  if (token?.kind === "principal") return [principalOf(token.text)];
  if (token?.kind !== "gate")
    throw new Problem(token ? `expected a term, found "${token.text}"` : "unexpected end of input");
  expect(tokens, "(");
  const outOf = token.text.toLowerCase() === "outof";
  const count = outOf ? countOf(tokens) : undefined;
  const terms = readTerms(tokens, depth + 1);
  if (count !== undefined && (count < 1 || count > terms.length))
    throw new Problem(`OutOf(${count}, …) of ${terms.length} can never be met`);
  return terms.flat();
}

function readTerms(tokens: Token[], depth: number): Principal[][] {
  const terms = [readTerm(tokens, depth)];
  while (tokens[0]?.text === ",") {
    tokens.shift();
    terms.push(readTerm(tokens, depth));
  }
  expect(tokens, ")");
  return terms;
}

function countOf(tokens: Token[]): number {
  const token = tokens.shift();
  if (token?.kind !== "number") throw new Problem("OutOf without a number");
  expect(tokens, ",");
  return Number(token.text);
}

function expect(tokens: Token[], mark: string): void {
  const token = tokens.shift();
  if (token?.kind !== "mark" || token.text !== mark)
    throw new Problem(
      token ? `expected "${mark}", found "${token.text}"` : `expected "${mark}", found the end of input`,
    );
}

function principalOf(text: string): Principal {
  const dot = text.lastIndexOf(".");
  if (dot <= 0) throw new Problem(`'${text}' is not 'MSP.role'`);
  return { mspId: text.slice(0, dot), role: text.slice(dot + 1) };
}
