/**
 * A signature policy as a tree. Each node is a principal, such as `Org1MSP.peer`, or an n-out-of-m gate. `AND` is a
 * gate that requires all of its parts, and `OR` is a gate that requires one.
 */
export type SignatureTree = string | SignatureGate;

/** A gate that is satisfied when at least `outOf` of the parts in `of` are satisfied. */
export interface SignatureGate {
  readonly outOf: number;
  readonly of: readonly SignatureTree[];
  /** Set for an ImplicitMeta policy, in which one signature may satisfy several parts. */
  readonly implicit?: true;
}

/** An identity, represented by the principals that it satisfies, e.g. `Org1MSP.admin` and `Org1MSP.member`. */
export interface Signer {
  readonly principals: readonly string[];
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
  let unused = signers;
  let met = 0;
  for (const part of tree.of) {
    const left = unusedAfter(part, unused);
    if (left) met += 1;
    if (left && !tree.implicit) unused = left;
  }
  return met >= tree.outOf ? unused : undefined;
}

/** The maximum number of candidates whose subsets are searched exhaustively. */
const exhaustiveLimit = 12;

/** Returns candidates that satisfy all policies together, or undefined if there are none. */
export function sufficientSigners<S extends Signer>(
  policies: readonly SignatureTree[],
  candidates: readonly S[],
): readonly S[] | undefined {
  const suffice = (signers: readonly S[]) => policies.every((policy) => isSatisfied(policy, signers));
  if (suffice(candidates)) return candidates;
  // A subset can succeed where the full set fails, because an early rule can consume a later rule's signature.
  const isContested = ({ principals }: S) =>
    policies.some((policy) => principalsOf(policy).filter((one) => principals.includes(one)).length > 1);
  return candidates.some(isContested)
    ? subsets(candidates.slice(0, exhaustiveLimit)).find(suffice)
    : undefined;
}

function subsets<T>(all: readonly T[]): T[][] {
  return all.reduce<T[][]>((found, one) => found.concat(found.map((some) => [...some, one])), [[]]);
}

/** Returns every principal that a policy names. */
export function principalsOf(tree: SignatureTree): string[] {
  return typeof tree === "string" ? [tree] : tree.of.flatMap(principalsOf);
}

/** Checks whether a signer can count towards a policy. */
export function isNamedIn(tree: SignatureTree, { principals }: Signer): boolean {
  return principalsOf(tree).some((one) => principals.includes(one));
}
