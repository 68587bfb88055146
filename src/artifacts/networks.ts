import type { PackageReader } from "./reader.js";
import { wefePackages } from "./wefe/reader.js";

/** One reader for each network type that runs a vendor's package. */
export const readers: readonly PackageReader[] = [wefePackages];
