/** The rules of a chain that block only `validate` and updates. */

import { defectsOf, isOlder, recommendedVersion } from "../../../protocols/fisco/release.js";
import type { UpdateRule } from "../../rules/rule.js";
import { deployedChain } from "../state.js";
import { ignoredNodeConfig } from "./node-config.js";

/**
 * An upgrade that has started may be completed, and one between two releases with the same defect loses nothing. An
 * invited agency is exempt, because it must run at least the founder's version.
 */
const defectiveRelease: UpdateRule = {
  id: "fisco-defective-release",
  severity: "error",
  sparesDeployed: true,
  holds:
    "outside the trial tier, a chain must not start to use a release that accepts a forged sender (3.2 and 3.7.3), or 3.16.4",
  source: "FISCO-BCOS pull requests 4228, 4519 and 5091",
  check({ settings: { tier, fisco }, status }, at) {
    if (!fisco || tier === "trial" || fisco.invitation) return [];
    const deployed = deployedChain(status).record?.version;
    // A downgrade has its own error.
    if (deployed && !isOlder(deployed, fisco.version)) return [];
    const known = deployed ? defectsOf(deployed) : [];
    const defect = defectsOf(fisco.version).find((one) => one.isFatal && !known.includes(one));
    if (!defect) return [];
    return at(["fisco", "version"], {
      message: `outside the trial tier, a chain cannot start to use this release, in which ${defect.effect}`,
      found: fisco.version,
      allowed: "a release with the fix",
      remedy: `use "${recommendedVersion}"`,
    });
  },
};

const path = ["fisco", "genesis", "permissionControl"];

const openChain: UpdateRule = {
  id: "fisco-open-chain",
  severity: "error",
  sparesDeployed: true,
  holds: "outside the trial tier, a new chain must have permission control",
  source: "FISCO-BCOS ConsensusPrecompiled.cpp: without it, any account can change the membership",
  check({ settings: { tier, fisco }, status }, at) {
    if (tier === "trial" || fisco?.genesis.permissionControl !== false) return [];
    if (deployedChain(status).genesis) return [];
    return at(path, {
      message:
        "outside the trial tier, a new chain needs permission control, or any client could remove its sealers",
      found: "false",
      allowed: "true",
      remedy: "remove the setting",
    });
  },
};

export const fiscoUpdateRules: readonly UpdateRule[] = [defectiveRelease, openChain, ignoredNodeConfig];
