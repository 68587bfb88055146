import { resolve } from "node:path";
import type { LoadedStack } from "../../config/load.js";
import { shortId } from "../../topology/images/catalogue.js";
import { networkTypes } from "../../topology/networks.js";
import { findArchives } from "./find.js";

/**
 * Reads the IDs of archived images, so that a service is replaced when its image changes.
 * @param directory the project directory, to which `images.archives` is relative
 * @returns short IDs by image name, and the names whose archive is missing or invalid
 */
export async function readImageIds(
  { settings }: Pick<LoadedStack, "settings">,
  directory: string,
): Promise<{ readonly ids: Record<string, string>; readonly unreadable: readonly string[] }> {
  if (settings?.images.archives === undefined) return { ids: {}, unreadable: [] };
  const { archives, references } = settings.images;
  const names = networkTypes
    .flatMap((kind) => kind.images(settings))
    .filter(({ name, byContent }) => byContent && !name.includes("/") && references[name] === undefined)
    .map(({ name }) => name);
  const found = Object.entries(await findArchives(resolve(directory, archives), names));
  return {
    ids: Object.fromEntries(
      found.flatMap(([name, lookup]) => (lookup.kind === "image" ? [[name, shortId(lookup.image.id)]] : [])),
    ),
    unreadable: found.filter(([, { kind }]) => kind !== "image").map(([name]) => name),
  };
}
