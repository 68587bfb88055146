import type { Rule } from "../../rules/rule.js";
import { agencyName, agencyNodes, consoleAgency, uniqueNodeNames } from "./agencies.js";
import { imageVersion } from "./image-version.js";
import { logLevel } from "./log-level.js";
import { portRange, uniqueNodePorts } from "./ports.js";
import { enoughSealers, sealerSurplus } from "./quorum.js";
import { serverFaults, singleServer, toleranceAccepted, zoneFaults } from "./spread.js";
import type { FiscoStack } from "./subject.js";
import { supportedFiscoVersion } from "./supported-version.js";

export type { FiscoStack } from "./subject.js";

/** Rules about a FISCO BCOS chain. Their subject is the whole stack, so they run without a base path. */
export const fiscoStackRules: readonly Rule<FiscoStack>[] = [
  supportedFiscoVersion,
  uniqueNodeNames,
  agencyName,
  enoughSealers,
  serverFaults,
  zoneFaults,
  sealerSurplus,
  singleServer,
  agencyNodes,
  toleranceAccepted,
  consoleAgency,
  portRange,
  uniqueNodePorts,
  logLevel,
  imageVersion,
];
