import type { Rule } from "../../rules/rule.js";
import { faultTolerance } from "../fault-tolerance.js";
import { placementsOf } from "../placements.js";
import type { FiscoStack } from "./subject.js";

const path = ["fisco", "agencies"];

/** PBFT needs 4 nodes to tolerate one fault. A smaller chain must be accepted explicitly. */
export const enoughSealers: Rule<FiscoStack> = {
  id: "fisco-quorum",
  severity: "error",
  holds: "a chain must have at least 4 nodes, or at least 1 if `acceptNoFaultTolerance` is set",
  source:
    "FISCO-BCOS libconsensus, ConsensusEngineBase.cpp: f = (n - 1) / 3 nodes may fail, and n - f must agree",
  check({ fisco }, at) {
    const { sealers, mayFail } = faultTolerance(placementsOf(fisco).length);
    if (mayFail > 0 || (fisco.acceptNoFaultTolerance && sealers > 0)) return [];
    return [
      at(path, {
        message: sealers === 0 ? "the chain has no node" : "the chain stops if one node fails",
        found: `${sealers} ${sealers === 1 ? "node" : "nodes"}`,
        allowed: "4 or more; 7 tolerate two failures",
        remedy:
          sealers === 0
            ? "add nodes to agencies.NAME.nodes"
            : "configure 4 nodes on separate servers, or set acceptNoFaultTolerance: true",
      }),
    ];
  },
};

/** Nodes beyond 3f + 1 add cost and slow down consensus, but do not allow more failures. */
export const sealerSurplus: Rule<FiscoStack> = {
  id: "fisco-surplus",
  severity: "warning",
  holds: "a chain of 4 or more nodes should have 3f + 1 nodes: 4, 7, 10, …",
  source: "FISCO BCOS operation manual: N = 3F + 1",
  check({ fisco }, at) {
    const { sealers, mayFail } = faultTolerance(placementsOf(fisco).length);
    const enough = 3 * mayFail + 1;
    if (mayFail === 0 || sealers === enough) return [];
    return [
      at(path, {
        message: `the chain would tolerate as many failures with ${enough} nodes`,
        found: `${sealers} nodes, of which ${mayFail} may fail`,
        allowed: `${enough}, or ${enough + 3} to tolerate one more failure`,
        remedy: "use one of these node counts, or accept fisco-surplus",
      }),
    ];
  },
};
