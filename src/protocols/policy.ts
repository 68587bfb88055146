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
  const holders = new Map<string, number[]>();
  for (const [index, { principals }] of signers.entries())
    for (const principal of principals) {
      if (!holders.has(principal)) holders.set(principal, []);
      holders.get(principal)?.push(index);
    }
  const used: number[] = [];
  const isUsed = new Set<number>();
  const releaseAfter = (count: number) => {
    for (const index of used.splice(count)) isUsed.delete(index);
  };

  function consume(part: SignatureTree): boolean {
    if (typeof part === "string") {
      const index = holders.get(part)?.find((one) => !isUsed.has(one));
      if (index === undefined) return false;
      used.push(index);
      isUsed.add(index);
      return true;
    }
    const before = used.length;
    let met = 0;
    for (const one of part.of) {
      if (consume(one)) met += 1;
      if (part.implicit) releaseAfter(before);
    }
    if (met < part.outOf) releaseAfter(before);
    return met >= part.outOf;
  }

  return consume(tree);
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
  const mentions = policies.map((policy) => Map.groupBy(principalsOf(policy), (one) => one));
  const isContested = ({ principals }: S) =>
    mentions.some((named) => [...new Set(principals)].flatMap((one) => named.get(one) ?? []).length > 1);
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
