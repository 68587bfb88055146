import { compareVersions } from "../engine-range.js";

/** Checks for Fabric 3, which has no system channel and whose peers get blocks only from the orderers. */
export function isFabric3(version: string): boolean {
  return compareVersions(version, "3") >= 0;
}
