import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Finding } from "../../config/findings.js";
import type { WefeSettings } from "../../config/wefe/schema.js";
import type { PackageDepth } from "../../topology/context.js";
import type { VendorArchive } from "../../topology/images/archive-image.js";
import { parseChecksums } from "../../topology/wefe/package/checksums.js";
import { archiveArchitectureFindings } from "../../topology/wefe/package/images.js";
import { pinFindings } from "../../topology/wefe/package/pin.js";
import {
  type PackageSettings,
  type Pins,
  pinsOf,
  unusableChecksums,
} from "../../topology/wefe/package/pins.js";
import { type PackageLoad, type StackWithWefe, vendorPackageOf } from "../../topology/wefe/vendor-package.js";
import { DigestCache, type DigestSource, digestCacheFile } from "./digest-cache.js";
import { readVendorArchive } from "./load-archive.js";
import { readPackage } from "./read-package.js";

/**
 * Reads a stack's package and verifies its checksum. Depending on `depth`, also reads the image archives, which are
 * many gigabytes and only needed for image delivery. Parses only the compose files of deployed services.
 * @param directory the project directory, to which the paths are relative
 */
export function loadVendorPackage(
  stack: StackWithWefe,
  directory: string,
  depth: PackageDepth,
): Promise<PackageLoad> {
  return DigestCache.withCache(join(directory, digestCacheFile), (known) =>
    load(stack, directory, depth, known),
  );
}

async function load(
  stack: StackWithWefe,
  directory: string,
  depth: PackageDepth,
  known: DigestSource,
): Promise<PackageLoad> {
  const { path, images: listed } = stack.wefe.package;
  const pins = await readPins(stack.wefe.package, directory, depth);
  const reading = await readPackage(join(directory, path), known);
  if (!reading.ok) return { findings: [...pins.findings, ...reading.findings] };
  const { files } = reading;
  const images =
    depth === "package" ? undefined : await loadArchives(listed, { pins: pins.of, directory, known });
  return vendorPackageOf(stack, { kind: files.kind, files, pins, ...(images ? { images } : {}) });
}

interface ArchiveOptions {
  /** Checksums by path. A missing checksum has already been reported. */
  readonly pins: ReadonlyMap<string, string>;
  readonly directory: string;
  readonly known: DigestSource;
}

async function loadArchives(
  images: WefeSettings["package"]["images"],
  { pins, directory, known }: ArchiveOptions,
) {
  const listed = [
    ...images.amd64.map((one) => ({ ...one, arch: "amd64" as const })),
    ...images.arm64.map((one) => ({ ...one, arch: "arm64" as const })),
  ];
  const archives: VendorArchive[] = [];
  const findings: Finding[] = [];
  for (const { path, arch } of listed) {
    const { sha256, archive, findings: own } = await readVendorArchive(path, join(directory, path), known);
    findings.push(...own);
    if (sha256 !== undefined)
      findings.push(...pinFindings({ path, kind: "tar", expected: pins.get(path), found: sha256 }));
    if (archive === undefined) continue;
    const listedFor: VendorArchive = { path, arch, images: archive.images };
    findings.push(...archiveArchitectureFindings(listedFor));
    archives.push(listedFor);
  }
  return { archives, findings };
}

/**
 * Reads the checksums of the package and its archives, from the stack file or the checksum file that it references.
 * @param directory the project directory, to which the stack's paths are relative
 * @param depth selects the files that will be read, each of which must have a checksum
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
