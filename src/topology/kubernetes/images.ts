import type { ImageSettings } from "../../config/schema.js";
import type { ResolvedImage } from "../images/catalogue.js";
import { imageText } from "../plan-text/server-file.js";
import type { PodImage } from "./containers.js";
import type { PodImages } from "./workloads.js";

/** Allows pulls only for references by digest. Other images must be on the node, so no registry can replace them. */
function podImage(image: string): PodImage {
  return { image, imagePullPolicy: image.includes("@sha256:") ? "IfNotPresent" : "Never" };
}

/** Returns the pod images. An archived image is referenced by its ID. */
export function resolvedImages(images: readonly ResolvedImage[], login: object | undefined): PodImages {
  return {
    login: login !== undefined,
    of({ image }) {
      const found = images.find(({ name }) => name === image);
      if (!found) throw new Error(`no image ${image}`);
      return podImage(found.kind === "reference" ? found.reference : found.id);
    },
  };
}

/** Returns the pod images without reading archives. An archived image is identified by its path instead of its ID. */
export function configuredPodImages(images: ImageSettings): PodImages {
  return { login: images.credentials !== undefined, of: ({ image }) => podImage(imageText(images, image)) };
}
