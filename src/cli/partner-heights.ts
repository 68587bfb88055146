import { InvalidArgumentError, Option } from "commander";
import type { Heights } from "../topology/health/quorum/rules.js";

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
