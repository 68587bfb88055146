import type { Heights } from "../topology/health/quorum/rules.js";

/**
 * Returns a refusal for each shared ledger of which another owner may have a later block.
 * @param own the heights from which ordering would continue
 */
export function partnerHeightRefusals(
  shared: readonly string[],
  own: Heights,
  given: Heights = {},
): string[] {
  return shared.flatMap((ledger) => {
    const [theirs, ours = 0] = [given, own].map((all) =>
      Object.hasOwn(all, ledger) ? all[ledger] : undefined,
    );
    if (theirs === undefined)
      return `other owners may have later blocks of ${ledger}, and the chain would then fork. Ask each of them for the heights of its nodes, and pass the greatest as --partner-height ${ledger}=HEIGHT`;
    return theirs > ours
      ? `another owner has ${ledger} at height ${theirs}, but ordering would continue at ${ours}, which forks the chain. See "Backup and restore" in docs/guides/partners.md`
      : [];
  });
}

/** Returns the options that repeat these heights. */
export const partnerHeightArgs = (heights: Heights = {}) =>
  Object.entries(heights)
    .map(([ledger, height]) => ` --partner-height ${ledger}=${height}`)
    .join("");
