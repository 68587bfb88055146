import type { Rule } from "../../rules/rule.js";
import { isByzantine } from "../ordering/traits.js";
import { everyOrderer } from "../organizations.js";
import type { FabricStack } from "./stack.js";

const path = ["fabric", "ordering", "orderers"];

/** A BFT ordering service needs 4 orderers to tolerate a faulty one (n >= 3f + 1). */
export const bftQuorum: Rule<FabricStack> = {
  id: "bft-quorum",
  severity: "error",
  holds: "BFT ordering has 4 orderers or more (in trial also 1)",
  source: "Fabric docs 3.1, bft_configuration.md: n >= 3f + 1",
  check({ tier, fabric }, at) {
    const { ordering } = fabric;
    const count = everyOrderer(fabric).length;
    if (!isByzantine(ordering) || count >= 4 || (tier === "trial" && count === 1)) return [];
    return [
      at(path, {
        message: "too few orderers to tolerate a faulty one",
        found: String(count),
        allowed: "4 or more; 7 tolerate two",
        remedy: "define 4 orderers, each on a separate server",
      }),
    ];
  },
};

/** A consenter beyond these numbers adds cost but no tolerance: Raft gains with odd numbers, BFT with 3f + 1. */
export const consenterSurplus: Rule<FabricStack> = {
  id: "consenter-surplus",
  severity: "warning",
  holds: "every consenter adds fault tolerance: an odd number in Raft, 3f + 1 in BFT",
  source: "Fabric docs, raft_configuration.md and bft_configuration.md",
  check({ fabric }, at) {
    const { ordering } = fabric;
    const count = everyOrderer(fabric).length;
    const surplus = {
      kafka: 0,
      etcdraft: count > 2 && count % 2 === 0 ? 1 : 0,
      BFT: count > 4 ? (count - 1) % 3 : 0,
    };
    const many = surplus[ordering.type];
    if (many === 0) return [];
    return [
      at(path, {
        message: `fault tolerance would be the same with ${many} fewer`,
        found: `${count} orderers in ${ordering.type}`,
        allowed: `${count - many}, or ${isByzantine(ordering) ? count - many + 3 : count + 1} to tolerate one more failure`,
        remedy: "define that many, or accept consenter-surplus",
      }),
    ];
  },
};
