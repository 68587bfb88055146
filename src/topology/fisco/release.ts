import type { PublishedImage } from "../rules/rule.js";

/** The supported versions. 3.7.3 is upstream's production release, and 3.2 is its earlier long-term series. */
export const supportedVersions = {
  pattern: /^(2\.9\.[01]|3\.2\.[0-7]|3\.7\.3)$/,
  text: "2.9.0, 2.9.1, 3.2.0 to 3.2.7, or 3.7.3",
} as const;

/** Checks whether a chain runs FISCO BCOS 3.x Air, which differs from 2.9 in its files, keys, RPC and transactions. */
export function isAir({ version }: { readonly version: string }): boolean {
  return !version.startsWith("2.");
}

/** Checks whether a three-part version precedes another. */
export function isOlder(version: string, other: string): boolean {
  return version.localeCompare(other, "en", { numeric: true }) < 0;
}

/** Returns the node image that upstream's `build_chain.sh` runs. The release workflow of 3.x builds only amd64. */
export function publishedImage({ version }: { readonly version: string }): PublishedImage {
  return {
    image: `fiscoorg/fiscobcos:v${version}`,
    version,
    ...(isAir({ version }) ? { architectures: ["amd64"] } : {}),
  };
}

/** The node's directory in its container, as with `build_chain.sh -d`. */
export const nodeDirectory = "/data";
