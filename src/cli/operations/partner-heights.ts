/** The check that returning an ordering service to older data does not fork the chain that other owners have. */
import { InvalidArgumentError, Option } from "commander";
import type { Heights } from "../../topology/quorum/rules.js";

/** Returns the option `--partner-height`, whose value is {@link Heights}. */
export const partnerHeightOption = () =>
  new Option(
    "--partner-height <ledger=height...>",
    "the greatest height among all nodes of the other owners, as they report it",
  ).argParser((text, earlier: Heights | undefined): Heights => {
    const [, ledger, height] = /^(.+)=(\d+)$/.exec(text) ?? [];
    if (ledger === undefined) throw new InvalidArgumentError("Write LEDGER=HEIGHT, e.g. trade=1200.");
    return { ...earlier, [ledger]: Number(height) };
  });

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
