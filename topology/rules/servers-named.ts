import type { LoadedSettings } from "../../config/load.js";
import type { ServerNamed } from "../kind.js";
import { kinds } from "../networks.js";

/** Returns all server references in the settings, including the registry's. */
export function serversNamed(settings: LoadedSettings): ServerNamed[] {
  const { registry } = settings.images;
  return [
    ...kinds.flatMap((kind) => kind.servers(settings)),
    ...(registry ? [{ server: registry.server, path: ["images", "registry", "server"] }] : []),
  ];
}
