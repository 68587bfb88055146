import type { TaggedImage } from "./archive-image.js";

/** A vendor's multi-image archive that the stack file lists. */
export interface VendorArchive {
  /** Path as written in the stack file. */
  readonly path: string;
  /** The architecture (GOARCH name) under which the stack file lists the archive. */
  readonly arch: "amd64" | "arm64";
  readonly images: readonly Pick<TaggedImage, "tags" | "id" | "architecture" | "manifestDigest">[];
}
