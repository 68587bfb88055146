import type { ImageSettings } from "../../config/schema.js";
import type { ResolvedImage } from "../images/catalogue.js";
import { imageText } from "../plan-text/server-file.js";
import type { PodImage } from "./containers.js";
import type { PodImages } from "./workloads.js";

/** A reference by digest is pulled. Anything else must be on the node: nobody may serve another image under its name. */
function podImage(image: string): PodImage {
  return { image, imagePullPolicy: image.includes("@sha256:") ? "IfNotPresent" : "Never" };
}

/** The images that pods run. One from an archive is named by its id. */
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

/** The same without reading an archive: its path stands for its id. */
export function writtenImages(images: ImageSettings): PodImages {
  return { login: images.credentials !== undefined, of: ({ image }) => podImage(imageText(images, image)) };
}
