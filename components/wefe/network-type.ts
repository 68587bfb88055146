import type { NetworkComponents } from "../network-type.js";
import { hasWefe, WefeFederation } from "./federation.js";

/** The components of a WeFe federation. */
export const wefeComponents: NetworkComponents = {
  key: "wefe",
  create: (plan, parent) =>
    hasWefe(plan) ? new WefeFederation("wefe", plan, parent && { parent }) : undefined,
};
