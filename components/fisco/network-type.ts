import type { NetworkComponents } from "../../src/program/network-type.js";
import { FiscoChain, hasFisco } from "./fisco-chain.js";

/** FISCO BCOS. */
export const fiscoComponents: NetworkComponents = {
  key: "fisco",
  create: (plan, parent, update) =>
    hasFisco(plan) ? new FiscoChain("fisco", plan, update, parent && { parent }) : undefined,
};
