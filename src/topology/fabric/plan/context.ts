import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { StackContext } from "../../plan/context.js";

/** The context shared by the planners of all Fabric roles. */
export interface FabricContext extends StackContext {
  readonly fabric: FabricSettings;
}
