import { join, resolve } from "node:path";
import type { Finding } from "../../config/findings.js";
import { decodeVendorText } from "../../files/decode.js";
import { FileError, tryFile } from "../../files/file-error.js";
import { readBytes } from "../../files/read.js";
import type { PackageDepth } from "../../topology/plan/context.js";
import type { VendorArchive } from "../../topology/plan/images/archive-image.js";
import { parseChecksums } from "../../topology/wefe/plan/package/checksums.js";
import { archiveArchitectureFindings } from "../../topology/wefe/plan/package/images.js";
import {
  type PackageSettings,
  type Pins,
  pinFindings,
  pinsOf,
  unusableChecksums,
} from "../../topology/wefe/plan/package/pins.js";
import { type DigestSource, digestCacheFile, withDigestCache } from "./digest-cache.js";
import { readVendorArchive } from "./load-archive.js";
import { readPackage } from "./read-package.js";
import { type PackageLoad, type StackWithWefe, vendorPackageOf } from "./vendor-package.js";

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
  return withDigestCache(join(directory, digestCacheFile), async (cache) => {
    const settings = stack.wefe.package;
    const pins = await readPins(settings, directory, depth);
    const reading = await readPackage(resolve(directory, settings.path), cache);
    if (!reading.ok) return { findings: [...pins.findings, ...reading.findings] };
    const parts = { kind: reading.files.kind, files: reading.files, pins };
    if (depth === "package") return vendorPackageOf(stack, parts);
    return vendorPackageOf(stack, { ...parts, images: await loadArchives(settings, pins, directory, cache) });
  });
}

async function loadArchives({ images }: PackageSettings, pins: Pins, directory: string, cache: DigestSource) {
  const archives: VendorArchive[] = [];
  const findings: Finding[] = [];
  for (const arch of ["amd64", "arm64"] as const)
    for (const { path } of images[arch]) {
      const {
        sha256,
        archive,
        findings: own,
      } = await readVendorArchive(path, resolve(directory, path), cache);
      findings.push(...own);
      // A missing pin has already been reported.
      if (sha256 !== undefined)
        findings.push(...pinFindings({ path, kind: "tar", expected: pins.of.get(path), found: sha256 }));
      if (archive === undefined) continue;
      const listed: VendorArchive = { path, arch, images: archive.images };
      findings.push(...archiveArchitectureFindings(listed));
      archives.push(listed);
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
  const text = tryFile(() => decodeVendorText(readBytes(resolve(directory, file))));
  if (!(text instanceof FileError)) return pinsOf(requested, directory, parseChecksums(text));
  const finding = unusableChecksums(text.message, file);
  return {
    of: new Map(),
    findings: [text.reason === "missing" ? finding : { ...finding, remedy: text.remedy }],
  };
}
