import { resolve } from "node:path";
import type { LoadedStack } from "../../config/load.js";
import { shortId } from "../../topology/plan/images/catalogue.js";
import { requiredImages } from "../../topology/plan/images/sources.js";
import { type ReadBuilds, readBuilds } from "./builds.js";
import { findArchives } from "./find.js";

/** The IDs of the images that get separate services for each build. */
export interface ImageIds extends ReadBuilds {
  /** Short IDs by image name. */
  readonly ids: Record<string, string>;
  /** The names whose archive or source is missing or invalid. */
  readonly unreadable: readonly string[];
}

/**
 * Reads the IDs of archived images and of sources, so that a service is replaced when its image changes.
 * @param directory the project directory, to which `images.archives` is relative
 */
export async function readImageIds(
  { settings }: Pick<LoadedStack, "settings">,
  directory: string,
): Promise<ImageIds> {
  if (!settings) return { ids: {}, unreadable: [], builds: {}, checksums: {}, sourceFiles: {}, findings: [] };
  const { archives, references } = settings.images;
  const images = requiredImages(settings).filter(({ name, byContent, build }) =>
    build
      ? !build.releases
      : archives !== undefined && byContent && !name.includes("/") && references[name] === undefined,
  );
  const archived = images.filter(({ build }) => !build).map(({ name }) => name);
  const found = archived.length > 0 ? await findArchives(resolve(directory, archives ?? ""), archived) : {};
  const read = await readBuilds(settings, directory);
  const ids = Object.fromEntries([
    ...Object.entries(found).flatMap(([name, one]) =>
      one.kind === "image" ? [[name, shortId(one.image.id)]] : [],
    ),
    ...Object.entries(read.builds).flatMap(([name, { id, releases }]) => (releases ? [] : [[name, id]])),
  ]);
  return {
    ...read,
    ids,
    unreadable: images.map(({ name }) => name).filter((name) => !Object.hasOwn(ids, name)),
  };
}
