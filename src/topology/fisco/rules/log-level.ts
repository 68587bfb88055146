import type { Path } from "../../../config/findings.js";
import type { Rule } from "../../rules/rule.js";
import { placementsOf } from "../placements.js";
import type { FiscoStack } from "./subject.js";

const noisy = ["trace", "debug"];

/** Production nodes should log at level info. At more verbose levels, a node can write 10 to 20 GB a day. */
export const logLevel: Rule<FiscoStack> = {
  id: "fisco-log-level",
  severity: "warning",
  holds: "in the production tier, nodes should not log at level trace or debug",
  source:
    "FISCO BCOS operation manual: use info in production; FISCO-BCOS issue 443: verbose logs reach 10 to 20 GB a day",
  check({ tier, fisco }, at) {
    if (tier !== "production") return [];
    const levels: { readonly level: string | undefined; readonly path: Path }[] = [
      { level: fisco.logs.level, path: ["fisco", "logs", "level"] },
      ...placementsOf(fisco).map(({ settings, path }) => ({
        level: settings.logLevel,
        path: [...path, "logLevel"],
      })),
    ];
    return levels
      .filter(({ level }) => level !== undefined && noisy.includes(level))
      .map(({ level, path }) =>
        at(path, {
          message: "this level fills the disk and slows down the node",
          found: level ?? "",
          allowed: "info or less verbose",
          remedy: "set it to info, or accept fisco-log-level while debugging",
        }),
      );
  },
};
