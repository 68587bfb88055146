import type { ImageSettings } from "../../../config/schema.js";
import type { ResolvedImage } from "../images/catalogue.js";
import type { PodImage } from "./containers.js";
import type { PodImages } from "./workloads.js";

/** Allows pulls only for references. An archived image must be on the node, so that no registry can replace it. */
function podImage(image: string, source: "registry" | "archive"): PodImage {
  return { image, imagePullPolicy: source === "registry" ? "IfNotPresent" : "Never" };
}

/** Returns the pod images. An archived image is referenced by its ID. */
export function resolvedImages(images: readonly ResolvedImage[], login: object | undefined): PodImages {
  return {
    login: login !== undefined,
    of({ image }) {
      const found = images.find(({ name }) => name === image);
      if (!found) throw new Error(`no image ${image}`);
      return found.kind === "reference" || found.kind === "built"
        ? podImage(found.reference, "registry")
        : podImage(found.id, "archive");
    },
  };
}

/** Returns the pod images without reading archives. An archived image is identified by its path instead of its ID. */
export function configuredPodImages(images: ImageSettings): PodImages {
  return {
    login: images.credentials !== undefined,
    of: ({ image }) =>
      podImage(
        image.includes("@sha256:")
          ? image
          : (images.references[image] ?? `${images.archives ?? "archives"}/${image}.tar`),
        image.includes("/") || images.references[image] ? "registry" : "archive",
      ),
  };
}
