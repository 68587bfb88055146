import type { Path } from "../../../config/findings.js";
import type { LoadedSettings } from "../../../config/load.js";
import type { WefeSettings } from "../../../config/wefe/schema.js";
import { type DeployedSide, unionName } from "../plan/sides.js";

/** A stack that has a WeFe federation. */
export type WefeStack = LoadedSettings & { readonly wefe: WefeSettings };

/** Returns the path of a side in the stack file. */
export function pathOf({ side, name }: Pick<DeployedSide, "side" | "name">): Path {
  return side === "union" ? ["wefe", unionName] : ["wefe", "members", name];
}
