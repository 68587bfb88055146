import type { StackSettings } from "../../config/schema.js";
import { kinds } from "../networks.js";
import { objectName } from "./kubernetes.js";

/** The settings with each placed service in a pod of its own name. */
export function inPods<Settings extends StackSettings>(settings: Settings): Settings {
  return Object.assign({}, settings, ...kinds.map((kind) => kind.moved?.(settings, objectName)));
}
