import type { PreflightCheck } from "../preflight/catalogue.js";
import type { Facts } from "../preflight/facts.js";
import { fail, type PreflightRow, pass, warn } from "../preflight/report.js";
import type { PreflightSpec } from "../specs.js";

declare module "../specs.js" {
  interface PreflightSpec {
    /** Set if wefe-flow will run on the server. Its image needs a newer OS than the other images. */
    readonly wefeFlow?: true;
  }
}

declare module "../preflight/catalogue.js" {
  interface CheckNames {
    readonly wefe: keyof typeof vendorChecks;
  }
}

/** The descriptions of these checks, by name. */
export const vendorChecks = {
  "data-root": {
    passes: "on WeFe servers, the path of Docker's data-root has no symbolic link (WeFe documentation, 2.2)",
  },
  "system for wefe-flow": {
    passes: "if wefe-flow runs on ARM, the server runs Ubuntu 22 or later (WeFe documentation, 7.11)",
    warns: "the server runs Debian or an older Ubuntu version that WeFe's documentation does not cover",
  },
} as const satisfies Readonly<Record<string, PreflightCheck>>;

/** Checks WeFe's server requirements other than hardware. */
export function checkVendor(
  { vendorPackage, wefeFlow, arch, server }: PreflightSpec,
  facts: Facts,
): PreflightRow[] {
  if (vendorPackage === undefined) return [];
  return [
    ...checkDataRoot(server.name, facts),
    ...(wefeFlow && arch === "arm64" ? [checkFlowSystem(facts)] : []),
  ];
}

/** WeFe documentation, 2.2: the path of Docker's data directory must not contain a symbolic link. */
function checkDataRoot(server: string, { dataRoot }: Facts): PreflightRow[] {
  if (dataRoot === undefined) return [];
  const { named, real } = dataRoot;
  const desired = "a path without symbolic links (WeFe documentation, 2.2)";
  return [
    named === real
      ? pass("data-root", named, desired)
      : fail(
          "data-root",
          `${named} resolves to ${real}`,
          desired,
          `set servers.${server}.dataRoot: ${real}, or mount the disk at /data instead of linking it`,
        ),
  ];
}

/**
 * WeFe documentation, 7.11: on ARM, the Python image of wefe-flow fails on Ubuntu 18.04 and runs on Ubuntu 22 or later.
 * The versions in between and Debian are not covered, so they only cause a warning.
 */
function checkFlowSystem({ os }: Facts): PreflightRow {
  const [system = "", version = ""] = os.split(" ");
  const desired = "Ubuntu 22 or later on ARM (WeFe documentation, 7.11)";
  return system === "ubuntu" && Number.parseFloat(version) >= 22
    ? pass("system for wefe-flow", os, desired)
    : warn(
        "system for wefe-flow",
        os,
        desired,
        "if wefe-flow exits with an ImportError, upgrade the OS, or use wefe-python37-debain-buster:1.0-arm64 in the package's wefe-flow/docker-compose.yml",
      );
}
