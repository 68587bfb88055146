import defaultImages from "../../../config/default-images.json" with { type: "json" };
import { compareVersions } from "../../../protocols/formats/version.js";
import type { PublishedImage } from "../../rules/rule.js";

/** Checks for Fabric 3, which has no system channel and whose peers get blocks only from the orderers. */
export function isFabric3(version: string): boolean {
  return compareVersions(version, "3") >= 0;
}

/** The minor versions that the schema accepts. */
export type MinorVersion = "2.4" | "2.5" | "3.1";

/** Returns the minor version of `fabric.version`. Capabilities and settings do not depend on the patch version. */
export function minorVersion(version: string): MinorVersion {
  return version.split(".").slice(0, 2).join(".") as MinorVersion;
}

/**
 * The tag of `fabric-MINOR` is the patch version of all Fabric images. Kafka 3.9 is the last release line with ZooKeeper, and
 * Fabric 2.5 and 3.1 are tested with CouchDB 3.4.
 */
const defaults: Partial<Record<string, string>> = defaultImages;

/** Returns the patch version of `fabric.version`. */
export function patchVersion(version: string): string {
  return defaults[`fabric-${version}`]?.split(":")[1] ?? version;
}

/** Returns the default of an image. Fabric's release workflow publishes to Docker Hub, for arm64 since 2.5. */
export function publishedImage(name: string, version: string): PublishedImage {
  const thirdParty = defaults[name];
  if (thirdParty !== undefined) return { image: thirdParty };
  return {
    image: `hyperledger/${name}:${patchVersion(version)}`,
    version,
    ...(compareVersions(version, "2.5") < 0 ? { architectures: ["amd64"] } : {}),
  };
}
