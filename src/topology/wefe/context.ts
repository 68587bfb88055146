import type { WefeSettings } from "../../config/wefe/schema.js";
import type { StackContext } from "../context.js";
import type { VendorPackage } from "./types.js";

/** Input of the WeFe planner. */
export interface WefeContext extends StackContext {
  readonly wefe: WefeSettings;
  readonly vendorPackage: VendorPackage;
}
