import { unsupportedChanges, withHistory } from "../../src/topology/fisco/history.js";
import { refusedFiles } from "../../src/topology/fisco/partners/changes.js";
import type { NetworkComponents } from "../network-type.js";
import { FiscoChain, hasFisco } from "./fisco-chain.js";

/** FISCO BCOS. */
export const fiscoComponents: NetworkComponents = {
  key: "fisco",
  reconcile(plan, previous) {
    const { fisco } = plan.networks;
    if (!fisco) return { plan, findings: [] };
    const refused = refusedFiles(fisco, previous, new Date());
    if (refused.length > 0) return { plan, findings: refused };
    return { plan: withHistory(plan, fisco, previous), findings: unsupportedChanges(plan, fisco, previous) };
  },
  create: (plan, parent, previous) =>
    hasFisco(plan) ? new FiscoChain("fisco", plan, previous, parent && { parent }) : undefined,
};
