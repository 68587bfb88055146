import { join } from "node:path";
import { readComposePackage } from "../../artifacts/wefe/compose/package.js";
import { type DigestSource, digestCacheFile, withDigestCache } from "../../artifacts/wefe/digest-cache.js";
import { type ReadArchive, readVendorArchive } from "../../artifacts/wefe/load-archive.js";
import { readPackage } from "../../artifacts/wefe/read-package.js";
import { layoutFindings } from "../../artifacts/wefe/vendor-package.js";
import { type Finding, hasErrors } from "../../config/findings.js";
import { sameImage } from "../../topology/plan/images/reference.js";
import { dataFindings } from "../../topology/wefe/changes/data.js";
import { packageRoot } from "../../topology/wefe/plan/package/root.js";
import type { VendorNetwork, VendorService } from "../../topology/wefe/plan/package/types.js";
import { wefeServices } from "../../topology/wefe/plan/services.js";
import { matchServices } from "../../topology/wefe/plan/sides.js";
import { requestedPrivileges } from "../../topology/wefe/rules/privileges.js";

/** A service in the package. */
export interface ReadService extends Pick<VendorService, "name" | "folder" | "image" | "ports"> {
  readonly data: readonly { readonly path: string; readonly source: string }[];
  /** The architectures for which an archive contains this service's image. */
  readonly archives: readonly string[];
  /** The host privileges that it requests, by Compose key. */
  readonly privileges: Readonly<Record<string, string>>;
}

/** An image archive and its images by architecture. */
export interface ReadArchiveRow {
  readonly path: string;
  readonly sha256: string;
  /** Image names by architecture. */
  readonly images: Readonly<Record<string, readonly string[]>>;
}

/** The contents of a package. */
export interface PackageReport {
  readonly path: string;
  /** Undefined if the package cannot be read. */
  readonly kind?: "tar" | "directory";
  /** Checksum of the tar file, or of the directory listing. */
  readonly sha256?: string;
  readonly services: readonly ReadService[];
  readonly networks: readonly Pick<VendorNetwork, "name" | "subnet" | "owner" | "place">[];
  readonly archives: readonly ReadArchiveRow[];
  readonly findings: readonly Finding[];
  readonly pins: Pins;
}

/** The checksums in both supported forms: as a stack file setting and as a checksum file. */
export interface Pins {
  /** The value for the `package` key of `consortium:wefe`. */
  readonly package?: {
    readonly path: string;
    readonly sha256: string;
    readonly images?: Readonly<Record<string, readonly { readonly path: string; readonly sha256: string }[]>>;
  };
  /** Lines for a checksum file next to the package. */
  readonly checksums: readonly string[];
}

/** The project directory, and functions that format file paths. */
export interface PackagePaths {
  readonly project: string;
  /** Returns a file's path as written in a stack file. */
  readonly inStack: (file: string) => string;
  /** Returns a file's path as written in a checksum file next to the package. */
  readonly inChecksums: (file: string) => string;
}

/** Reads a vendor package and its image archives. Reads every Compose file, not only those that a stack uses. */
export function readWefePackage(
  path: string,
  archives: readonly string[],
  place: PackagePaths,
): Promise<PackageReport> {
  return withDigestCache(join(place.project, digestCacheFile), (known) => read(path, archives, place, known));
}

async function read(
  path: string,
  archivePaths: readonly string[],
  place: PackagePaths,
  known: DigestSource,
): Promise<PackageReport> {
  const reading = await readPackage(path, known);
  if (!reading.ok) {
    const none = { services: [], networks: [], archives: [], pins: { checksums: [] } };
    return { path, ...none, findings: reading.findings };
  }
  const { kind, digest } = reading.files;
  const compose = readComposePackage(reading.files, { vendorRoot: packageRoot });
  const loads = await Promise.all(archivePaths.map((one) => readVendorArchive(one, one, known)));
  const archives = loads.flatMap((load) => (load.archive ? [load.archive] : []));
  const layout = layoutFindings(reading.files);
  const data = matchServices(wefeServices, compose.services).flatMap((one) =>
    dataFindings(reading.files, one),
  );
  const findings = [
    ...(layout.length > 0 ? layout : [...compose.findings, ...data]),
    ...loads.flatMap((load) => load.findings),
  ];
  return {
    path,
    kind,
    sha256: digest,
    services: compose.services.map((service) => serviceRow(service, archives)),
    networks: compose.networks.map(({ name, subnet, owner, place: at }) => ({
      name,
      owner,
      place: at,
      ...(subnet === undefined ? {} : { subnet }),
    })),
    archives: archives.map(archiveRow),
    findings,
    pins: hasErrors(findings) ? { checksums: [] } : pinsOf({ path, sha256: digest }, archives, place),
  };
}

function serviceRow(service: VendorService, archives: readonly ReadArchive[]): ReadService {
  const { name, folder, image, ports, mounts } = service;
  const held = archives.flatMap(({ images }) =>
    images.filter(({ tags }) => tags.some((tag) => sameImage(tag, image))),
  );
  return {
    name,
    folder,
    image,
    ports,
    data: mounts.flatMap(({ kind, path, source }) => (kind === "data" ? [{ path, source }] : [])),
    archives: architecturesOf(held),
    privileges: Object.fromEntries(requestedPrivileges(service)),
  };
}

function archiveRow({ path, sha256, images }: ReadArchive): ReadArchiveRow {
  const ofArchitecture = (arch: string) =>
    images.filter(({ architecture }) => architecture === arch).flatMap(({ tags }) => tags);
  return {
    path,
    sha256,
    images: Object.fromEntries(architecturesOf(images).map((arch) => [arch, ofArchitecture(arch)])),
  };
}

function pinsOf(
  main: { readonly path: string; readonly sha256: string },
  archives: readonly ReadArchive[],
  { inStack, inChecksums }: PackagePaths,
): Pins {
  const inFile = ({ path, sha256 }: typeof main) => ({ path: inStack(path), sha256 });
  const images = Object.fromEntries(
    architecturesOf(archives.flatMap((archive) => archive.images)).map((arch) => [
      arch,
      archives.filter((archive) => architecturesOf(archive.images).includes(arch)).map(inFile),
    ]),
  );
  return {
    package: { ...inFile(main), ...(archives.length === 0 ? {} : { images }) },
    checksums: [main, ...archives].map(({ path, sha256 }) => `${sha256}  ${inChecksums(path)}`),
  };
}

function architecturesOf(images: readonly { readonly architecture: string }[]): string[] {
  return [...new Set(images.map(({ architecture }) => architecture))].sort();
}
