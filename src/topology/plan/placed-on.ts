import type { LoadedSettings } from "../../config/load.js";

/** Returns the entries of a map whose servers are defined in the settings. */
export function placedOn<T extends { readonly server: string }>(
  servers: LoadedSettings["servers"],
  map: Readonly<Record<string, T>>,
): Record<string, T> {
  return Object.fromEntries(Object.entries(map).filter(([, { server }]) => Object.hasOwn(servers, server)));
}
