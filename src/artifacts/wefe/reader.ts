import type { PackageReader } from "../reader.js";
import { loadVendorPackage } from "./load-package.js";

/** Reads WeFe's package. */
export const wefePackages: PackageReader = {
  path: ({ wefe }) => wefe?.package.path,
  async read({ tier, wefe }, directory, depth) {
    if (!wefe) return undefined;
    const { vendorPackage, findings } = await loadVendorPackage({ tier, wefe }, directory, depth);
    return { packages: vendorPackage ? { wefe: vendorPackage } : {}, findings };
  },
};
