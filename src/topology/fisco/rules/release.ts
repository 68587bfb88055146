import type { Path } from "../../../config/findings.js";
import {
  defectsOf,
  highestCompatibility,
  isAir,
  isOlder,
  recommendedVersion,
  supportedVersions,
  testedVersions,
  trialVersion,
} from "../../../protocols/fisco/release.js";
import type { Rule, Violation } from "../../rules/rule.js";
import { placementsOf } from "../plan/placements.js";
import { nodeKind } from "../plan/roles.js";
import type { FiscoStack } from "./subject.js";

/** The first release of the series of `trialVersion`. */
const currentSeries = "3.16.0";

/** The supported versions, and the earlier ones of the current series, so that a missing archive has a near alternative. */
export const acceptedVersions = {
  includes: (version: string) => supportedVersions.includes(version) || /^3\.16\.[0-2]$/.test(version),
  text: `${supportedVersions.text} (3.16.0 to 3.16.2 with a warning)`,
} as const;

/** Rejects other versions, whose files differ or which have known defects. */
export const supportedFiscoVersion: Rule<FiscoStack> = {
  id: "fisco-not-built",
  invalidates: true,
  severity: "error",
  holds: `the chain's version must be ${acceptedVersions.text}`,
  source: "project rule: the configuration files change between releases",
  check({ fisco: { version } }, at) {
    if (acceptedVersions.includes(version)) return [];
    return at(["fisco", "version"], {
      message: `FISCO BCOS ${version} is not supported`,
      found: version,
      allowed: acceptedVersions.text,
      remedy: `use "${recommendedVersion}", or "2.9.1" for a WeFe union`,
    });
  },
};

/** Only a warning, so that a security release can be installed before this project has run it. */
export const untestedVersion: Rule<FiscoStack> = {
  id: "fisco-untested-version",
  severity: "warning",
  holds: `from ${currentSeries} on, the chain's version should be ${testedVersions.join(" or ")}`,
  source: "project rule: another release may change its configuration files or its RPC",
  check({ fisco: { version } }, at) {
    if (
      !acceptedVersions.includes(version) ||
      isOlder(version, currentSeries) ||
      testedVersions.includes(version)
    )
      return [];
    return at(["fisco", "version"], {
      message: `this tool was not tested with FISCO BCOS ${version}, and writes the files of ${trialVersion}`,
      found: version,
      allowed: "any later version that you have tried",
      remedy: "try the version on a test chain, then add fisco-untested-version to consortium:accept",
    });
  },
};

export const missingFixes: Rule<FiscoStack> = {
  id: "fisco-missing-fixes",
  severity: "warning",
  holds: "a 3.x chain should have upstream's security fixes",
  source: "FISCO-BCOS pull requests 4228, 4519, 5091 and 5392, and issue 5588",
  check({ fisco: { version } }, at) {
    const missing = defectsOf(version);
    if (!acceptedVersions.includes(version) || missing.length === 0) return [];
    return at(["fisco", "version"], {
      message: `this release lacks security fixes: ${missing.map(({ effect }) => effect).join("; ")}`,
      found: version,
      allowed: `${missing.at(-1)?.fixed} or later`,
      remedy:
        'upgrade (see "Choose a version" in docs/networks/fisco-3.md), or add fisco-missing-fixes to consortium:accept',
    });
  },
};

/** A WeFe union needs 2.9, so this rule covers it. */
export const smSupported: Rule<FiscoStack> = {
  id: "fisco-sm",
  invalidates: true,
  severity: "error",
  holds: `an SM chain must run ${currentSeries} or later, and have a single owner`,
  source: "project rule: 2.9 needs a third set of certificates, and the partners' files hold RSA keys",
  check({ fisco: { crypto, version, partners = {}, invitation } }, at) {
    if (crypto !== "sm" || !acceptedVersions.includes(version)) return [];
    const refuse = (message: string, remedy: string) =>
      at(["fisco", "crypto"], { message, found: crypto, allowed: "ecdsa", remedy });
    if (isOlder(version, currentSeries))
      return refuse(
        `SM is not supported on FISCO BCOS ${version}`,
        `use version "${recommendedVersion}", or remove the setting. A WeFe union needs 2.9, and therefore ECDSA`,
      );
    if (invitation === undefined && Object.keys(partners).length === 0) return [];
    return refuse(
      "SM is not supported on a chain with several owners",
      "list all agencies in one stack, or remove the setting",
    );
  },
};

/** The smallest `max_log_file_size` with which a 3.7 node starts (BoostLogInitializer.cpp). */
const minLogFileBytes = 100 * 1024 ** 2;

/** A proposal used about 300,000 gas on 3.16.4. The margin is for further governors and later releases. */
const minProposalGas = 10_000_000;

/** Rejects settings that do not apply to the chain's release or to a node's role. */
export const releaseSettings: Rule<FiscoStack> = {
  id: "fisco-release-setting",
  severity: "error",
  holds: "settings must apply to the chain's version, and only a sealer may have a weight",
  source: "project rule: a setting without effect is a mistake",
  check({ fisco, images }, at) {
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
    const { image } = nodeKind(fisco);
    if (fisco.releaseArchive)
      reject(
        ["images", "references", image],
        images.references[image],
        "fisco.releaseArchive is also a source of this image",
        "one source",
        "remove one of them",
      );
    const foreign = air ? "consensus_timeout" : "consensus_leader_period";
    absent(["fisco", "systemConfig", foreign], fisco.systemConfig?.[foreign]);
    if (air) {
      const { version, compatibilityVersion: desired } = fisco;
      const highest = highestCompatibility(version);
      if (desired && (isOlder(highest, desired) || isOlder(desired, "3.2.0")))
        reject(
          ["fisco", "compatibilityVersion"],
          desired,
          desired === version
            ? `on ${version}, this value would stop current or later nodes from executing the chain's blocks`
            : `nodes of version ${version} cannot use it`,
          `3.2.0 to ${highest}`,
          `set it to "${highest}", or remove it; see docs/networks/fisco-3.md`,
        );
      for (const [path, gas = Infinity] of [
        [["genesis", "gasLimit"], fisco.genesis.gasLimit],
        [["systemConfig", "tx_gas_limit"], fisco.systemConfig?.tx_gas_limit],
      ] as const)
        if (gas < minProposalGas && fisco.genesis.permissionControl !== false)
          reject(
            ["fisco", ...path],
            gas,
            "the governor's proposals could run out of gas, and nobody could remove a node or raise the limit again",
            `${minProposalGas} or more`,
            "raise it",
          );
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
      absent(["fisco", "compatibilityVersion"], fisco.compatibilityVersion);
      absent(["fisco", "nodeConfig"], fisco.nodeConfig && Object.keys(fisco.nodeConfig));
      absent(["fisco", "caRotation"], fisco.caRotation?.phase);
      absent(["fisco", "rotatedKeys"], fisco.rotatedKeys && Object.keys(fisco.rotatedKeys));
    }
    for (const { path, role, settings } of placementsOf(fisco)) {
      if (air) absent([...path, "channelPort"], settings.channelPort, "; SDKs connect to rpcPort");
      else absent([...path, "nodeConfig"], settings.nodeConfig && Object.keys(settings.nodeConfig));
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
