import type { FiscoSettings } from "../../config/fisco/schema.js";
import type { StackContext } from "../context.js";

/** Input of the FISCO BCOS planner. */
export interface FiscoContext extends StackContext {
  readonly fisco: FiscoSettings;
}
