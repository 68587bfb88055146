import type { Path } from "../../../config/findings.js";
import type { Rule, Violation } from "../../rules/rule.js";
import { placementsOf } from "../placements.js";
import { isAir, supportedVersions } from "../release.js";
import type { FiscoStack } from "./subject.js";

/** Rejects other versions, whose files differ or which have known defects. */
export const supportedFiscoVersion: Rule<FiscoStack> = {
  id: "fisco-not-built",
  invalidates: true,
  severity: "error",
  holds: `the chain's version must be ${supportedVersions.text}`,
  source:
    "project rule: the configuration files change between releases; upstream recommends 3.7.3 for production",
  check({ fisco: { version } }, at) {
    if (supportedVersions.pattern.test(version)) return [];
    return at(["fisco", "version"], {
      message: `FISCO BCOS ${version} is not supported`,
      found: version,
      allowed: supportedVersions.text,
      remedy: 'use "3.7.3", or "2.9.1" for a WeFe union',
    });
  },
};

/** The smallest `max_log_file_size` with which a 3.7 node starts (BoostLogInitializer.cpp). */
const minLogFileBytes = 100 * 1024 ** 2;

/** Rejects settings that do not apply to the chain's release or to a node's role. */
export const releaseSettings: Rule<FiscoStack> = {
  id: "fisco-release-setting",
  severity: "error",
  holds: "settings must apply to the chain's version, and only a sealer may have a weight",
  source: "project rule: a setting without effect is a mistake",
  check({ fisco }, at) {
    const air = isAir(fisco);
    const found: [Path, Violation][] = [];
    const reject = (path: Path, value: unknown, message: string, allowed: string, remedy: string) => {
      if (value !== undefined) found.push([path, { message, found: String(value), allowed, remedy }]);
    };
    const absent = (path: Path, value: unknown, alternative = "") =>
      reject(
        path,
        value,
        `FISCO BCOS ${fisco.version} has no such setting`,
        "no value",
        `remove it${alternative}`,
      );
    for (const key of ["chainId", "groupId"] as const)
      if (typeof fisco[key] !== (air ? "string" : "number")) {
        const example = air ? key.replace("Id", "0") : "1";
        const allowed = air ? "a name" : "an integer";
        reject(
          ["fisco", key],
          fisco[key],
          `wrong type for FISCO BCOS ${fisco.version}`,
          allowed,
          `use e.g. ${example}`,
        );
      }
    if (air) {
      absent(["fisco", "sdkCertificate"], fisco.sdkCertificate);
      reject(
        ["fisco", "console"],
        fisco.console?.server,
        "the console is not deployed for 3.x",
        "no console",
        "remove it, and run the console with the files from npx consortium sdk",
      );
      const { maxFileSize } = fisco.logs;
      const tooSmall = maxFileSize < minLogFileBytes ? `${maxFileSize / 1024 ** 2}MiB` : undefined;
      reject(["fisco", "logs", "maxFileSize"], tooSmall, "too small for 3.x", "100MiB or more", "raise it");
    } else {
      absent(["fisco", "genesis", "permissionControl"], fisco.genesis.permissionControl);
      absent(["fisco", "caRotation"], fisco.caRotation?.phase);
      absent(["fisco", "rotatedKeys"], fisco.rotatedKeys && Object.keys(fisco.rotatedKeys));
    }
    for (const { path, role, settings } of placementsOf(fisco)) {
      if (air) absent([...path, "channelPort"], settings.channelPort, "; SDKs connect to rpcPort");
      if (!air) absent([...path, "weight"], settings.weight);
      else if (role !== "sealer")
        reject(
          [...path, "weight"],
          settings.weight,
          `a node with the role ${role} does not vote`,
          "no value",
          "remove it",
        );
    }
    return found.map(([path, violation]) => at(path, violation));
  },
};
