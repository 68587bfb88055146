import { sha256 } from "../../../protocols/formats/sha256.js";

/** Media types of a Docker image manifest (distribution spec, image manifest version 2 schema 2). */
export const mediaTypes = {
  manifest: "application/vnd.docker.distribution.manifest.v2+json",
  config: "application/vnd.docker.container.image.v1+json",
  /** An uncompressed layer, whose digest equals its diff ID. Docker Engine 20.10 can pull such layers. */
  plainLayer: "application/vnd.docker.image.rootfs.diff.tar",
  gzipLayer: "application/vnd.docker.image.rootfs.diff.tar.gzip",
} as const;

export type LayerMediaType = typeof mediaTypes.plainLayer | typeof mediaTypes.gzipLayer;

/** Content descriptor of an image blob. */
export interface Descriptor {
  /** `sha256:` and 64 hex digits. */
  readonly digest: string;
  /** Bytes. */
  readonly size: number;
}

/** Returns `sha256:` followed by the hex checksum. */
export function digestOf(bytes: string | Uint8Array): string {
  return `sha256:${sha256(bytes)}`;
}

/** Renders the manifest. The text must be deterministic, because servers pull by its digest. */
export function imageManifest(
  config: Descriptor,
  layers: readonly (Descriptor & { readonly mediaType: LayerMediaType })[],
): string {
  return JSON.stringify({
    schemaVersion: 2,
    mediaType: mediaTypes.manifest,
    config: { mediaType: mediaTypes.config, size: config.size, digest: config.digest },
    layers: layers.map(({ mediaType, size, digest }) => ({ mediaType, size, digest })),
  });
}
