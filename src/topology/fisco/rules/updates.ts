/** The rules of a chain that block only `validate` and updates. */

import { defectsOf, isAir, isOlder, recommendedVersion } from "../../../protocols/fisco/release.js";
import type { UpdateRule } from "../../rules/rule.js";
import { hasCommittee } from "../changes/committee.js";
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

const committeeStated: UpdateRule = {
  id: "fisco-committee",
  severity: "error",
  holds:
    "a 2.9 chain that runs without permission control must state `genesis.permissionControl`, and one that has it must keep it",
  source: "project rule: a committee changes what a chain's clients may do",
  check({ plan: { networks }, status }, at) {
    const { fisco } = networks;
    if (!fisco || isAir(fisco) || hasCommittee(fisco, status) === fisco.committee) return [];
    if (fisco.committee === false)
      return at(path, {
        message:
          "permission control cannot be turned off, because the admin account already governs the chain",
        found: "false",
        allowed: "true",
        remedy: "set it to true. To act as that account in a console, run npx consortium sdk AGENCY --admin",
      });
    if (hasCommittee(fisco, status)) return [];
    return at(path, {
      message:
        "any client can change this chain's members. With permission control, only the stack can change them, the system settings and the permissions; clients still deploy and call contracts",
      found: "no value",
      allowed: "true, or false to leave the chain's permissions as they are",
      remedy: "add this line under consortium:fisco: genesis: { permissionControl: true }",
    });
  },
};

export const fiscoUpdateRules: readonly UpdateRule[] = [
  defectiveRelease,
  openChain,
  committeeStated,
  ignoredNodeConfig,
];
