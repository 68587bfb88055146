import type { VendorArchive } from "./archive-image.js";
import type { NeededImage } from "./needed.js";
import { sameImage } from "./reference.js";

/** A vendor image for one architecture: its archive and image ID. */
export interface VendorImage {
  readonly name: string;
  readonly architecture: VendorArchive["arch"];
  /** Path as written in the stack file, relative to the project. */
  readonly archive: string;
  readonly id: string;
}

/**
 * Finds the required images in the vendor's archives. For each architecture, only the archives that are listed for that
 * architecture are searched. Images that are not found are returned as `rest`, to be resolved from other sources.
 * Missing vendor images were already reported when the federation was planned.
 */
export function vendorImages(
  needed: readonly NeededImage[],
  archives: readonly VendorArchive[],
): {
  readonly images: readonly VendorImage[];
  /** The images that are missing for at least one server that needs them. */
  readonly rest: readonly NeededImage[];
} {
  const images = needed.flatMap(({ name, servers }) =>
    (["amd64", "arm64"] as const)
      .filter((architecture) => servers.some(({ arch }) => arch === architecture))
      .flatMap((architecture) => {
        const found = archives
          .filter(({ arch }) => arch === architecture)
          .flatMap(({ path, images: held }) =>
            held
              .filter(({ tags }) => tags.some((tag) => sameImage(tag, name)))
              .map((image) => ({ path, image })),
          );
        // One archive may have images for several architectures under the same name.
        const first = found.find(({ image }) => image.architecture === architecture) ?? found[0];
        return first === undefined ? [] : [{ name, architecture, archive: first.path, id: first.image.id }];
      }),
  );
  const rest = needed.filter(
    ({ name, servers }) =>
      servers.length === 0 ||
      !servers.every(({ arch }) => images.some((one) => one.name === name && one.architecture === arch)),
  );
  return { images, rest };
}
