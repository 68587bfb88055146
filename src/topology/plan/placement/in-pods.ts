import type { LoadedSettings } from "../../../config/load.js";
import type { StackSettings } from "../../../config/schema.js";
import { networkTypes } from "../../networks.js";
import { podName } from "./kubernetes.js";

/** Returns the settings with each service assigned to a pod named after it. */
export function inPods<Settings extends StackSettings>(settings: Settings): Settings {
  return Object.assign(
    {},
    settings,
    ...networkTypes.map((network) => network.kubernetes?.reassignServers(settings, podName)),
  );
}

/** Returns each network's settings without the services on unknown servers. A service in a pod needs no server. */
export function plannableNetworks(settings: LoadedSettings): Partial<LoadedSettings>[] {
  return networkTypes.map((kind) =>
    settings.cluster && kind.kubernetes ? { [kind.key]: settings[kind.key] } : kind.onKnownServers(settings),
  );
}
