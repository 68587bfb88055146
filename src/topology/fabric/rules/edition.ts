import type { Edition } from "../../../config/enums.js";
import type { Rule } from "../../rules/rule.js";
import { everyOrderer } from "../plan/organizations.js";
import type { FabricStack } from "./stack.js";

/** The limits of each edition. Peers are counted per organisation. */
const editionLimits = {
  professional: { organisations: 2, peers: 2, orderers: 3, channels: 2 },
  enterprise: { organisations: 5, peers: 2, orderers: 4, channels: 4 },
} as const satisfies Record<Edition, object>;

/** An edition is sized for a maximum network size. A larger network runs, but needs more hardware. */
export const editionLimit: Rule<FabricStack> = {
  id: "edition-limit",
  severity: "warning",
  holds:
    "in the professional and enterprise tiers, a network must stay within the limits of that Huawei BCS edition",
  source: "Huawei BCS user guide, table 1-1",
  check({ tier, fabric }, at) {
    if (tier !== "professional" && tier !== "enterprise") return [];
    const limit = (what: keyof (typeof editionLimits)[Edition], path: readonly string[], all: object) => {
      const count = Object.keys(all).length;
      if (count <= editionLimits[tier][what]) return [];
      return [
        at(["fabric", ...path], {
          message: `more ${what} than the edition is sized for`,
          found: String(count),
          allowed: `at most ${editionLimits[tier][what]} in tier ${tier}`,
          remedy: "use the production tier, or add edition-limit to consortium:accept",
        }),
      ];
    };
    return [
      ...limit("organisations", ["organizations"], fabric.organizations),
      ...Object.entries(fabric.organizations).flatMap(([name, { peers }]) =>
        limit("peers", ["organizations", name, "peers"], peers),
      ),
      ...limit("orderers", ["ordering", "orderers"], everyOrderer(fabric)),
      ...limit("channels", ["channels"], fabric.channels),
    ];
  },
};
