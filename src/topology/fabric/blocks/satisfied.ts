import type { Rule, SignatureTree } from "./policy-text.js";

/** An identity, represented by the principals that it satisfies, e.g. `Org1MSP.admin` and `Org1MSP.member`. */
export interface Signer {
  readonly principals: readonly string[];
}

/** Returns a signer with one role in an organisation. */
export function signerInRole(mspId: string, role: string): Signer & { readonly mspId: string } {
  return { mspId, principals: [`${mspId}.member`, `${mspId}.${role}`] };
}

/** Builds an ImplicitMeta gate over these sub-policies. If there are none, Fabric requires no signature. */
export function implicitGate(rule: Rule, of: readonly SignatureTree[]): SignatureTree {
  const outOf = { ANY: 1, ALL: of.length, MAJORITY: Math.floor(of.length / 2) + 1 }[rule];
  return { outOf: Math.min(outOf, of.length), of, implicit: true };
}

/**
 * Checks whether these signatures, in this order, satisfy a policy. As in Fabric (common/cauthdsl), each principal
 * consumes the first unused signature that matches, so `AND('A.peer', 'A.peer')` needs two peers.
 */
export function isSatisfied(tree: SignatureTree, signers: readonly Signer[]): boolean {
  return unusedAfter(tree, signers) !== undefined;
}

function unusedAfter(tree: SignatureTree, signers: readonly Signer[]): readonly Signer[] | undefined {
  if (typeof tree === "string") {
    const used = signers.findIndex(({ principals }) => principals.includes(tree));
    return used < 0 ? undefined : signers.filter((_, index) => index !== used);
  }
  let [unused, met] = [signers, 0];
  for (const part of tree.of) {
    const left = unusedAfter(part, unused);
    if (left) met += 1;
    if (left && !tree.implicit) unused = left;
  }
  return met >= tree.outOf ? unused : undefined;
}

/** The maximum number of candidates whose subsets are searched exhaustively. */
const exhaustiveLimit = 12;

/**
 * Returns a minimal subset of the candidates that satisfies all policies. Earlier candidates are preferred.
 * @returns undefined if there is no such subset
 */
export function minimalSigners<S extends Signer>(
  policies: readonly SignatureTree[],
  candidates: readonly S[],
): readonly S[] | undefined {
  const suffice = (signers: readonly S[]) => policies.every((policy) => isSatisfied(policy, signers));
  // A subset can succeed where the full set fails, because an early rule can consume a later rule's signature.
  const enough = suffice(candidates)
    ? candidates
    : subsets(candidates.slice(0, exhaustiveLimit)).find(suffice);
  return enough?.reduceRight<readonly S[]>((kept, signer) => {
    const without = kept.filter((other) => other !== signer);
    return suffice(without) ? without : kept;
  }, enough);
}

function subsets<T>(all: readonly T[]): T[][] {
  return all.reduce<T[][]>((found, one) => found.concat(found.map((some) => [...some, one])), [[]]);
}

/** Formats a policy, e.g. `2 of (Org1MSP.admin, Org5MSP.admin, Org7MSP.admin)`. */
export function formatPolicy(tree: SignatureTree): string {
  if (typeof tree === "string") return tree;
  return `${tree.outOf} of (${tree.of.map(formatPolicy).join(", ")})`;
}
