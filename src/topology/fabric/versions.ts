import { compareVersions } from "../engine-range.js";
import type { PublishedImage } from "../rules/rule.js";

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

/** The patch version that a minor version selects. Changing one upgrades the networks that have no lock file. */
const defaultPatches: Partial<Record<string, string>> = { "2.4": "2.4.9", "2.5": "2.5.16", "3.1": "3.1.5" };

/** Returns the patch version of `fabric.version`. */
export function patchVersion(version: string): string {
  return defaultPatches[version] ?? version;
}

/** Kafka 3.9 is the last release line with ZooKeeper. Fabric 2.5.16 and 3.1.5 are tested with CouchDB 3.4.2. */
const thirdPartyImages: Readonly<Record<string, string>> = {
  "fabric-zookeeper": "library/zookeeper:3.8.4",
  "fabric-kafka": "apache/kafka:3.9.1",
  couchdb: "library/couchdb:3.4.2",
};

/** Returns the default of an image. Fabric's release workflow publishes to Docker Hub, for arm64 since 2.5. */
export function publishedImage(name: string, version: string): PublishedImage {
  const thirdParty = thirdPartyImages[name];
  if (thirdParty !== undefined) return { image: thirdParty };
  return {
    image: `hyperledger/${name}:${patchVersion(version)}`,
    version,
    ...(compareVersions(version, "2.5") < 0 ? { architectures: ["amd64"] } : {}),
  };
}
