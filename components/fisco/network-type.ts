import type { NetworkComponents } from "../network-type.js";
import { FiscoChain, hasFisco } from "./fisco-chain.js";

/** FISCO BCOS. */
export const fiscoComponents: NetworkComponents = {
  key: "fisco",
  create: (plan, parent, { previous }) =>
    hasFisco(plan) ? new FiscoChain("fisco", plan, previous, parent && { parent }) : undefined,
};
