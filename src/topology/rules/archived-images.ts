import type { Finding } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { networkTypes } from "../networks.js";
import type { ArchiveLookup } from "../plan/images/archive-image.js";

/**
 * Validates the tags of archived images with the rules for `images.references`. An archive of the wrong version is
 * therefore rejected before any upload.
 * @param archives the archives, keyed by the image's name in the catalogue
 */
export function checkArchivedImages(
  settings: LoadedSettings,
  archives: Readonly<Record<string, ArchiveLookup>>,
): Finding[] {
  const references = Object.fromEntries(
    Object.entries(archives).flatMap(([name, archive]) => {
      const [tag] = archive.kind === "image" ? archive.image.tags : [];
      return archive.kind === "image" && tag !== undefined ? [[name, `${tag}@${archive.image.id}`]] : [];
    }),
  );
  const evaluated = { ...settings, images: { ...settings.images, references } };
  return networkTypes
    .flatMap(({ rules }) => rules.settings(evaluated))
    .flatMap((finding) => {
      const name = /^images\.references\.(.+)$/.exec(finding.path)?.[1];
      const archive = name === undefined ? undefined : archives[name];
      if (!archive) return [];
      const remedy = `save the correct image to ${archive.path} (docker save), or set images.archives to another directory`;
      return [{ ...finding, path: "images.archives", remedy }];
    });
}
