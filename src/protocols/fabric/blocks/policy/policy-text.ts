import { inputLimits } from "../../../../files/limits.js";
import { principalsOf, type SignatureGate, type SignatureTree } from "../../../policy.js";

export type { SignatureGate, SignatureTree };

/** Roles a principal may have, as Fabric names them. */
export const roles = ["member", "admin", "client", "peer", "orderer"] as const;
export type PrincipalRole = (typeof roles)[number];

const knownPrincipal = new RegExp(`^[A-Za-z0-9.-]+\\.(?:${roles.join("|")})$`);
const token = /\s*(?:([A-Za-z]+)\s*(?=\()|([(),])|['"]([^'"]*)['"]|(\d+))/y;

/** An invalid signature policy. */
export class PolicySyntaxError extends Error {
  /** The problem and its position, without the text of the policy. */
  readonly problem: string;

  constructor(text: string, problem: string) {
    super(`policy ${JSON.stringify(text)}: ${problem}`);
    this.problem = problem;
  }
}

/**
 * Parses an expression in Fabric's policy language, e.g. `OR('Org1MSP.peer', AND('Org2MSP.admin', 'Org3MSP.member'))`
 * or `OutOf(2, 'A.peer', 'B.peer', 'C.peer')`.
 * As in Fabric, either kind of quotes may be used, also around the number.
 * @throws PolicySyntaxError
 */
export function parseSignaturePolicy(text: string): SignatureGate {
  return parse(text, knownPrincipal);
}

/** A required signer, e.g. `Org1MSP.peer`. */
export interface Principal {
  readonly mspId: string;
  readonly role: string;
}

/**
 * Returns the principals of a policy, including invalid ones, so that a rule can report each of them.
 * @throws PolicySyntaxError
 */
export function principalsIn(text: string): Principal[] {
  return principalsOf(parse(text, /^.+\./)).map((leaf) => {
    const dot = leaf.lastIndexOf(".");
    return { mspId: leaf.slice(0, dot), role: leaf.slice(dot + 1) };
  });
}

function parse(text: string, principal: RegExp): SignatureGate {
  let at = 0;
  const fail = (what: string): never => {
    throw new PolicySyntaxError(text, `${what} at character ${at + 1}`);
  };
  const next = () => {
    token.lastIndex = at;
    const found = token.exec(text);
    if (!found) return fail(text.slice(at).trim() === "" ? "unexpected end of input" : "unexpected text");
    at = token.lastIndex;
    const [, gate, mark, quoted, number] = found;
    if (quoted !== undefined && /^\d+$/.test(quoted)) return { number: quoted };
    return { gate: gate?.toLowerCase(), mark, quoted, number };
  };

  const parts = (depth: number): { trees: SignatureTree[]; count: number | undefined } => {
    if (next().mark !== "(") fail("expected (");
    const trees: SignatureTree[] = [];
    let count: number | undefined;
    for (let first = true; ; first = false) {
      const found = next();
      if (found.gate !== undefined) trees.push(gate(found.gate, depth + 1));
      else if (found.quoted !== undefined) {
        if (!principal.test(found.quoted)) fail(`"${found.quoted}" is not MSPID.role (${roles.join(", ")})`);
        trees.push(found.quoted);
      } else if (found.number !== undefined && first) count = Number(found.number);
      else fail("expected a quoted principal or a gate");
      const { mark } = next();
      if (mark === ")") return { trees, count };
      if (mark !== ",") fail("expected , or )");
    }
  };

  const gate = (name: string, depth: number): SignatureGate => {
    if (depth > inputLimits.policyNesting.most)
      fail(`more than ${inputLimits.policyNesting.most} nested gates`);
    const { trees, count } = parts(depth);
    if (name !== "and" && name !== "or" && name !== "outof")
      fail(`unknown gate ${name}; use AND, OR or OutOf`);
    if (name !== "outof" && count !== undefined) fail("only OutOf takes a number");
    if (trees.length === 0) fail("a gate needs at least one principal");
    const outOf = name === "and" ? trees.length : name === "or" ? 1 : count;
    if (outOf === undefined) return fail("the first argument of OutOf must be a number");
    if (outOf === 0) fail("OutOf needs at least one signature");
    if (outOf > trees.length) fail(`${outOf} of ${trees.length} can never be satisfied`);
    return { outOf, of: trees };
  };

  const start = next();
  if (start.gate === undefined) return fail("expected AND(, OR( or OutOf(");
  const tree = gate(start.gate, 1);
  if (text.slice(at).trim() !== "") fail("unexpected text after the end");
  return tree;
}

/** The rule of an ImplicitMeta policy: how many sub-policies must be satisfied. */
export type Rule = "ANY" | "ALL" | "MAJORITY";

/** Parses an ImplicitMeta policy such as `MAJORITY Admins`. Returns undefined for any other text. */
export function parseImplicitMeta(
  text: string,
): { readonly rule: Rule; readonly subPolicy: string } | undefined {
  const [, rule, subPolicy] = /^(ANY|ALL|MAJORITY) +([A-Za-z]+)$/.exec(text.trim()) ?? [];
  return rule && subPolicy ? { rule: rule as Rule, subPolicy } : undefined;
}
