import type { Finding } from "../../config/findings.js";
import type { TaggedImage } from "../../topology/plan/images/archive-image.js";
import { packageFinding } from "../../topology/wefe/plan/package/findings.js";
import { ArchiveError, readImages } from "../images/archive.js";
import type { DigestSource } from "./digest-cache.js";
import { fileDigest } from "./read-package.js";

/** A vendor's image archive, read from the local machine. */
export interface ReadArchive {
  /** Path as configured. */
  readonly path: string;
  /** The checksum of the whole archive, in hexadecimal. */
  readonly sha256: string;
  readonly images: readonly TaggedImage[];
}

/**
 * Reads the list of images in an archive, and the checksum of the whole archive.
 * @param path the path as configured
 * @param file the resolved local path
 */
export async function readVendorArchive(
  path: string,
  file: string,
  known: DigestSource,
): Promise<{
  readonly archive?: ReadArchive;
  readonly sha256?: string;
  readonly findings: readonly Finding[];
}> {
  let sha256: string | undefined;
  try {
    sha256 = await fileDigest(file, known);
    return { archive: { path, sha256, images: await readImages(file) }, sha256, findings: [] };
  } catch (error) {
    return { ...(sha256 === undefined ? {} : { sha256 }), findings: [unreadable(path, error)] };
  }
}

function unreadable(path: string, error: unknown): Finding {
  if (error instanceof ArchiveError)
    return packageFinding("package-missing", {
      message: `the image archive ${path} cannot be used: ${error.problem}`,
      remedy: error.remedy,
    });
  return packageFinding("package-missing", {
    message: `the image archive ${path} cannot be read`,
    found: error instanceof Error ? error.message : String(error),
    remedy: "get the vendor's archive, or correct wefe.package.images (paths are relative to the project)",
  });
}
