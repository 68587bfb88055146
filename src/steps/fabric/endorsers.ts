import {
  implicitGate,
  isSatisfied,
  parseImplicitMeta,
  parseSignaturePolicy,
  type Rule,
  type SignatureTree,
  signerInRole,
} from "../../topology/fabric/blocks/index.js";

/**
 * Returns the smallest set of organisations whose peers together satisfy a policy, preferring earlier organisations.
 * @param policy a signature policy, an implicit meta policy such as `ANY Endorsement`, or the path of a channel
 *   policy, which is assumed to be the default (a majority)
 * @throws Error when peers of these organisations can never satisfy it.
 */
export function endorsingOrganizations(policy: string, mspIds: readonly string[]): string[] {
  const tree = policy.startsWith("/") ? counting("MAJORITY", mspIds) : treeOf(policy, mspIds);
  for (let size = 1; size <= mspIds.length; size += 1) {
    const found = subsets(mspIds, size).find((some) =>
      isSatisfied(
        tree,
        some.map((mspId) => signerInRole(mspId, "peer")),
      ),
    );
    if (found) return found;
  }
  throw new Error(`peers of ${mspIds.join(", ")} cannot satisfy ${policy}`);
}

function treeOf(policy: string, mspIds: readonly string[]): SignatureTree {
  const counted = parseImplicitMeta(policy);
  return counted ? counting(counted.rule, mspIds) : parseSignaturePolicy(policy);
}

function counting(rule: Rule, mspIds: readonly string[]): SignatureTree {
  return implicitGate(
    rule,
    mspIds.map((mspId) => `${mspId}.peer`),
  );
}

/** Returns all subsets of the given size, ordered by their first members. */
function subsets(all: readonly string[], size: number): string[][] {
  if (size === 0) return [[]];
  return all.flatMap((first, index) =>
    subsets(all.slice(index + 1), size - 1).map((rest) => [first, ...rest]),
  );
}
