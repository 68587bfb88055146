import type { Finding } from "../config/findings.js";
import type { LoadedSettings } from "../config/load.js";
import type { PackageDepth, Packages } from "../topology/plan/context.js";

/** The packages that were read, and findings about them. */
export interface ReadPackages {
  readonly packages: Packages;
  readonly findings: readonly Finding[];
}

/** Reader for the vendor's package of one network type. */
export interface PackageReader {
  /** Returns the configured package path, or undefined if there is none. */
  path?(settings: LoadedSettings): string | undefined;
  /**
   * Reads the package. Returns undefined if none is configured.
   * @param directory the project directory, to which the package path is relative
   * @param deployed the planning inputs that are already known
   */
  read(
    settings: LoadedSettings,
    directory: string,
    depth: PackageDepth,
    deployed: Packages,
  ): Promise<ReadPackages | undefined>;
}
