import type { ImageConfig } from "./archive.js";
import type { Entry } from "./layer.js";

/** An image's configuration and layers, base layer first. */
export interface ImageContent {
  readonly config: ImageConfig;
  readonly layers: readonly (readonly Entry[])[];
}

/** A lab image: built from packages, with the layout of the official image of the same name. */
export interface LabImage {
  /** File name under `.cache/images/` and first part of the tag. */
  readonly name: string;
  /** As in the official image's tag, e.g. `2.5`. */
  readonly version: string;
  /** Source paths and tool binaries that trigger a rebuild when they change. */
  readonly inputs: readonly string[];
  /** Collects the content. Slow steps report progress through `onLine`. */
  content(onLine: (line: string) => void): Promise<ImageContent>;
}

/** Search path of all images. */
export const searchPath = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** Returns labels that distinguish a lab build from the official image. */
export function originLabels(name: string, version: string, from: string): Readonly<Record<string, string>> {
  return {
    "consortium.lab.origin": "built locally from packages; not the official image",
    "consortium.lab.packages": from,
    "org.opencontainers.image.title": `${name} (lab build)`,
    "org.opencontainers.image.version": version,
  };
}
