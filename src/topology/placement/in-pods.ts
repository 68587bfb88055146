import type { StackSettings } from "../../config/schema.js";
import { objectName } from "../../runtime/kubernetes/names.js";
import { networkTypes } from "../networks.js";

/** Returns the settings with each service assigned to a pod named after it. */
export function inPods<Settings extends StackSettings>(settings: Settings): Settings {
  return Object.assign(
    {},
    settings,
    ...networkTypes.map((kind) => kind.reassignServers?.(settings, objectName)),
  );
}
