import type { NetworkComponents } from "../../src/program/network-type.js";
import { hasWefe, WefeFederation } from "./federation.js";

/** The components of a WeFe federation. */
export const wefeComponents: NetworkComponents = {
  key: "wefe",
  create: (plan, parent, { previous }) =>
    hasWefe(plan) ? new WefeFederation("wefe", plan, previous, parent && { parent }) : undefined,
};
