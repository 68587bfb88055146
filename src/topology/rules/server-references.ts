import type { LoadedSettings } from "../../config/load.js";
import type { ServerReference } from "../network-type.js";
import { networkTypes } from "../networks.js";

/** Returns all server references in the settings, including the registry's. */
export function serverReferences(settings: LoadedSettings): ServerReference[] {
  const { registry } = settings.images;
  return [
    ...networkTypes.flatMap((kind) => kind.servers(settings)),
    ...(registry ? [{ server: registry.server, path: ["images", "registry", "server"] }] : []),
  ];
}
