import type { Rule } from "../../rules/rule.js";
import { everyOrderer } from "../organizations.js";
import type { FabricStack } from "./stack.js";

/** A network has at least 3 orderers, so that two remain while one is replaced (Fabric docs advise 5, at least 3). */
export const ordererCount: Rule<FabricStack> = {
  id: "orderer-count",
  severity: "error",
  holds: "outside the trial tier, a network must have at least 3 orderers",
  source: "Fabric docs, deployment_guide_overview.rst",
  check({ tier, fabric }, at) {
    const count = everyOrderer(fabric).length;
    const least = tier === "trial" ? 1 : 3;
    if (count >= least) return [];
    return [
      at(["fabric", "ordering", "orderers"], {
        message: "too few orderers",
        found: String(count),
        allowed: `${least} or more in tier ${tier}`,
        remedy: tier === "trial" ? "define an orderer" : "define 3 orderers, each on a separate server",
      }),
    ];
  },
};
