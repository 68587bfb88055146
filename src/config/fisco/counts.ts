import { inputLimits } from "../../files/limits.js";
import { type Count, entriesIn } from "../counts.js";
import type { FiscoSettings } from "./schema.js";

/** Counts the parts of a FISCO BCOS chain. */
export function fiscoCounts({ agencies, partners }: FiscoSettings): Count[] {
  return [
    {
      path: "fisco.agencies",
      of: "agencies and partners",
      count: entriesIn(agencies, partners),
      limit: inputLimits.organizations,
      remedy: "remove agencies, or split the chain",
    },
    {
      path: "fisco.agencies",
      of: "nodes",
      count: Object.values(agencies).reduce((sum, { nodes }) => sum + entriesIn(nodes), 0),
      limit: inputLimits.nodes,
      remedy: "remove nodes, or split the chain",
    },
  ];
}
