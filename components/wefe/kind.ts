import type { KindComponents } from "../kind.js";
import { hasWefe, WefeFederation } from "./federation.js";

/** The components of a WeFe federation. */
export const wefeComponents: KindComponents = {
  key: "wefe",
  make: (plan, parent) =>
    hasWefe(plan) ? new WefeFederation("wefe", plan, parent && { parent }) : undefined,
};
