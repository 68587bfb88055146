import type { TaggedImage } from "./archive-image.js";

/** An archive of many images, as listed in the stack. */
export interface VendorArchive {
  /** Path as written in the stack file. */
  readonly path: string;
  /** The GOARCH name under which the stack lists it. */
  readonly arch: "amd64" | "arm64";
  readonly images: readonly Pick<TaggedImage, "tags" | "id" | "architecture" | "manifestDigest">[];
}
