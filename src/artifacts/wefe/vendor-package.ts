import type { Tier } from "../../config/enums.js";
import { type Finding, hasErrors } from "../../config/findings.js";
import type { WefeSettings } from "../../config/wefe/schema.js";
import type { VendorArchive } from "../../topology/plan/images/archive-image.js";
import { packageFinding } from "../../topology/wefe/plan/package/findings.js";
import { type Pins, pinFindings } from "../../topology/wefe/plan/package/pins.js";
import { packageRoot } from "../../topology/wefe/plan/package/root.js";
import type { PackageFiles } from "../../topology/wefe/plan/package/types.js";
import { wefeServices } from "../../topology/wefe/plan/services.js";
import { deployedSidesOf, servicesToDeploy } from "../../topology/wefe/plan/sides.js";
import type { VendorPackage } from "../../topology/wefe/plan/types.js";
import { composeDirectories, readComposePackage } from "./compose/package.js";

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
  const layout = layoutFindings(files);
  if (layout.length > 0) return { findings: [...pins.findings, ...pinned, ...layout] };
  const folders = deployedSidesOf(stack).flatMap((side) => servicesToDeploy(side).map(({ name }) => name));
  const compose = readComposePackage(files, { vendorRoot: packageRoot, folders });
  const findings = [...pins.findings, ...pinned, ...compose.findings, ...(images?.findings ?? [])];
  if (hasErrors(findings)) return { findings };
  const { services, networks } = compose;
  const vendorPackage = { files, services, networks, ...(images ? { archives: images.archives } : {}) };
  return { vendorPackage, findings };
}

/** Reports a package that has no service of WeFe 3.8. Any other finding would be a consequence. */
export function layoutFindings(files: PackageFiles): Finding[] {
  const folders = composeDirectories(files);
  if (wefeServices.some(({ name }) => folders.includes(name))) return [];
  const old = [...files.entries.keys()].find((path) =>
    /(^|\/)(wefe\.cfg$|wefe_\w+_service(\/|$))/.test(path),
  );
  return [
    packageFinding("package-layout", {
      message: old
        ? "this is a package of WeFe 2.x, which is not supported"
        : "the package has no WeFe service",
      found: old ?? (folders.filter(Boolean).join(", ") || "no directory with a Compose file"),
      allowed: "a package of WeFe 3.8, with files such as wefe-gateway/docker-compose.yml",
      remedy: "use the vendor's wefe-deploy-v3.8.x.tar, or the directory that it extracts to",
    }),
  ];
}
