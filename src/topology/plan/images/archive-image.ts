import type { LayerMediaType } from "./manifest.js";

/** A range of the archive file, in bytes. */
export interface Range {
  readonly offset: number;
  readonly size: number;
}

/** A layer as stored in the archive. */
export interface ArchiveLayer extends Range {
  /** Digest of the uncompressed layer, as listed in the image configuration. */
  readonly diffId: string;
  /** Digest of the bytes in the archive: the diff id, unless the layer is compressed. */
  readonly digest: string;
  readonly mediaType: LayerMediaType;
}

/** The metadata needed to deliver an image from a `docker save` archive. */
export interface ArchiveImage {
  /** The file's name without `.tar`. */
  readonly name: string;
  /** Digest of the configuration, `sha256:…`. This is the image ID in Docker. */
  readonly id: string;
  readonly config: Range;
  /** Base layer first. */
  readonly layers: readonly ArchiveLayer[];
  /** Text of the manifest under which it is pushed. */
  readonly manifest: string;
  /** Digest of that manifest, `sha256:…`. */
  readonly manifestDigest: string;
  /** The GOARCH name: `amd64`, `arm64`. */
  readonly architecture: string;
  /** Sum of configuration and layers, in bytes. */
  readonly bytes: number;
}

/** An image with its tags from the archive. */
export interface TaggedImage extends ArchiveImage {
  /** As `docker save` writes them: `mysql:5.7.24`, `registry.example.com/a/b:1`. Empty for an untagged image. */
  readonly tags: readonly string[];
}

/** The result of looking up an image name in the archive directory. */
export type ArchiveLookup =
  | { readonly kind: "image"; readonly path: string; readonly image: TaggedImage }
  /** The file exists but cannot be delivered. */
  | { readonly kind: "unusable"; readonly path: string; readonly problem: string; readonly remedy: string }
  /** `instead` is a compressed file with the same name, if one exists. */
  | { readonly kind: "missing"; readonly path: string; readonly alternative?: string };

/** A vendor's multi-image archive that the stack file lists. */
export interface VendorArchive {
  /** Path as written in the stack file. */
  readonly path: string;
  /** The architecture (GOARCH name) under which the stack file lists the archive. */
  readonly arch: "amd64" | "arm64";
  readonly images: readonly Pick<TaggedImage, "tags" | "id" | "architecture" | "manifestDigest">[];
}
