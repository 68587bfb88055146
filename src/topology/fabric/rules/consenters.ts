import type { Rule } from "../../rules/rule.js";
import { isByzantine } from "../ordering/traits.js";
import { everyOrderer } from "../organizations.js";
import type { FabricStack } from "./stack.js";

const path = ["fabric", "ordering", "orderers"];

/** A BFT ordering service needs 4 orderers to tolerate a faulty one (n >= 3f + 1). */
export const bftQuorum: Rule<FabricStack> = {
  id: "bft-quorum",
  severity: "error",
  holds: "BFT must have at least 4 orderers (the trial tier also allows 1)",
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

/** Fault tolerance increases only at odd sizes on Raft and at 3f + 1 on BFT. Other sizes only add cost. */
export const consenterSurplus: Rule<FabricStack> = {
  id: "consenter-surplus",
  severity: "warning",
  holds: "the number of consenters must be odd for Raft and 3f + 1 for BFT",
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
        remedy: "use one of the allowed orderer counts, or accept consenter-surplus",
      }),
    ];
  },
};
