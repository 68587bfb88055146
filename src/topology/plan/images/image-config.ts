/** The parts of an image configuration that are needed for delivery. */
export interface ImageConfig {
  /** The GOARCH name: `amd64`, `arm64`. */
  readonly architecture: string;
  /** The GOOS name: `linux`. */
  readonly os: string;
  /** Digests of the uncompressed layers, base layer first. */
  readonly diffIds: readonly string[];
}

/**
 * Reads an image's configuration (OCI image specification, config.md).
 * @throws Error when one of these parts is missing
 */
export function imageConfig(text: string): ImageConfig {
  const config = JSON.parse(text) as {
    architecture?: unknown;
    os?: unknown;
    rootfs?: { diff_ids?: unknown };
  };
  const diffIds = config.rootfs?.diff_ids ?? [];
  const digests = Array.isArray(diffIds) && diffIds.every((d) => /^sha256:[0-9a-f]{64}$/.test(String(d)));
  if (typeof config.architecture !== "string" || typeof config.os !== "string" || !digests)
    throw new Error("the image's configuration lacks architecture, os or diff ids");
  return { architecture: config.architecture, os: config.os, diffIds: diffIds as string[] };
}
