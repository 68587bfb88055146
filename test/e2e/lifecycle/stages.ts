import type { Stage } from "./stage.js";
import { alert } from "./stages/alert.js";
import { backup, restore } from "./stages/backups.js";
import { caRotation, keyRotation, revocation } from "./stages/certificates.js";
import { chaincodeFromSource, chaincodeUpgrade, failedRelease } from "./stages/chaincodes.js";
import { deployment } from "./stages/deployment.js";
import { leaderRemoved, serverLost } from "./stages/failures.js";
import { partnerAdmission } from "./stages/partner.js";
import { rollingUpdate } from "./stages/updates.js";

/** All stages, in order. */
export const allStages: readonly Stage[] = [
  deployment,
  chaincodeUpgrade,
  failedRelease,
  rollingUpdate,
  leaderRemoved,
  partnerAdmission,
  alert,
  keyRotation,
  ...caRotation,
  backup,
  revocation,
  serverLost,
  restore,
  // Last, because this chaincode needs Org1's only peer.
  chaincodeFromSource,
];
