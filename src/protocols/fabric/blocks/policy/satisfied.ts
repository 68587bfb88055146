import { isSatisfied, type Signer, sufficientSigners } from "../../../policy.js";
import type { Rule, SignatureTree } from "./policy-text.js";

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
 * Returns a minimal subset of the candidates that satisfies all policies. Earlier candidates are preferred.
 * @returns undefined if there is no such subset
 */
export function minimalSigners<S extends Signer>(
  policies: readonly SignatureTree[],
  candidates: readonly S[],
): readonly S[] | undefined {
  const suffice = (signers: readonly S[]) => policies.every((policy) => isSatisfied(policy, signers));
  const enough = sufficientSigners(policies, candidates);
  return enough?.reduceRight<readonly S[]>((kept, signer) => {
    const without = kept.filter((other) => other !== signer);
    return suffice(without) ? without : kept;
  }, enough);
}

/** Formats a policy, e.g. `2 of (Org1MSP.admin, Org5MSP.admin, Org7MSP.admin)`. */
export function formatPolicy(tree: SignatureTree): string {
  if (typeof tree === "string") return tree;
  return `${tree.outOf} of (${tree.of.map(formatPolicy).join(", ")})`;
}
