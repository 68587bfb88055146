import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { PackageDepth } from "../../topology/context.js";
import { parseChecksums } from "../../topology/wefe/package/checksums.js";
import {
  type PackageSettings,
  type Pins,
  pinsOf,
  unusableChecksums,
} from "../../topology/wefe/package/pins.js";

/**
 * Reads the checksums of the package and its archives, from the stack file or the checksum file that it references.
 * @param directory the project directory, to which the stack's paths are relative
 * @param depth the files that will be read and must therefore be pinned
 */
export async function readPins(
  settings: PackageSettings,
  directory: string,
  depth: PackageDepth,
): Promise<Pins> {
  const { checksums: file } = settings;
  const requested = depth === "package" ? { ...settings, images: { amd64: [], arm64: [] } } : settings;
  if (file === undefined) return pinsOf(requested, directory, { lines: [], unreadable: [] });
  try {
    return pinsOf(requested, directory, parseChecksums(await readFile(join(directory, file), "utf8")));
  } catch (error) {
    const found = error instanceof Error ? error.message : String(error);
    return {
      of: new Map(),
      findings: [unusableChecksums(`the checksum file ${file} cannot be read`, found)],
    };
  }
}
