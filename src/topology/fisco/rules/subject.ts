import type { FiscoSettings } from "../../../config/fisco/schema.js";
import type { LoadedSettings } from "../../../config/load.js";

/** A stack that has a FISCO BCOS chain. */
export type FiscoStack = LoadedSettings & { readonly fisco: FiscoSettings };
