import type { StackSettings } from "../../config/schema.js";
import { kinds } from "../networks.js";
import { objectName } from "./kubernetes.js";

/** Returns the settings with each service assigned to a pod named after it. */
export function inPods<Settings extends StackSettings>(settings: Settings): Settings {
  return Object.assign({}, settings, ...kinds.map((kind) => kind.moved?.(settings, objectName)));
}
