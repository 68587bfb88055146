import type { Tier } from "../../config/enums.js";
import { type Finding, hasErrors } from "../../config/findings.js";
import type { WefeSettings } from "../../config/wefe/schema.js";
import type { VendorArchive } from "../images/archive-image.js";
import { readComposePackage } from "./package/compose/package.js";
import { type Pins, pinFindings } from "./package/pins.js";
import type { PackageFiles } from "./package/types.js";
import { packageRoot } from "./service.js";
import { deployedSidesOf, servicesToDeploy } from "./sides.js";
import type { VendorPackage } from "./types.js";

/** The parsed package, or findings that explain why it is unusable. A usable package may have findings too. */
export interface PackageLoad {
  readonly vendorPackage?: VendorPackage;
  readonly findings: readonly Finding[];
}

/** The settings that select a stack's package and services. */
export interface StackWithWefe {
  readonly tier: Tier;
  readonly wefe: WefeSettings;
}

/** The parts of a package that were read. */
export interface PackageParts {
  readonly kind: "tar" | "directory";
  readonly files: PackageFiles;
  /** Checksums that the stack pins. */
  readonly pins: Pins;
  /** The package's image archives and the findings about them. Absent if the archives were not read. */
  readonly images?: { readonly archives: readonly VendorArchive[]; readonly findings: readonly Finding[] };
}

/**
 * Parses a package that matches its pinned checksum. Only the Compose files of deployed services are parsed.
 */
export function vendorPackageOf(
  stack: StackWithWefe,
  { kind, files, pins, images }: PackageParts,
): PackageLoad {
  const { path } = stack.wefe.package;
  const pinned = pinFindings({ path, kind, expected: pins.of.get(path), found: files.digest });
  const folders = deployedSidesOf(stack).flatMap((side) => servicesToDeploy(side).map(({ name }) => name));
  const compose = readComposePackage(files, { vendorRoot: packageRoot, folders });
  const findings = [...pins.findings, ...pinned, ...compose.findings, ...(images?.findings ?? [])];
  if (hasErrors(findings)) return { findings };
  const { services, networks } = compose;
  const vendorPackage = { files, services, networks, ...(images ? { archives: images.archives } : {}) };
  return { vendorPackage, findings };
}
