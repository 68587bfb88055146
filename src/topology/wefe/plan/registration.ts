/**
 * At every start, the union service registers itself on the chain unless MongoDB has its record, and exits if the chain
 * already has it (WeFe 2.5, RegisterNodeInfoListener.java). Only data-sync writes that record to MongoDB. It copies the
 * blocks in order, and spends 27.5 s on each block without contract events (DataSyncTask.java), such as the 30 blocks
 * that deploy the contracts. The union service therefore starts only after data-sync has caught up.
 */

import type { ExitReason } from "../../network-type.js";
import type { CaughtUpCheck } from "../../plan/model/service.js";

/** Reads data-sync's log, which needs no access to MongoDB or the chain. The stack may own neither. */
export const dataSyncCaughtUp: CaughtUpCheck = {
  kind: "caught-up",
  words: "Start sync data with group id",
  idle: "current block number is: \\d+, less than start block number",
  syncing: "block : (\\d+), current block number: (\\d+)",
  // WeFe 2.5's services start in about 15 s.
  silentSeconds: 120,
};

/** The union service's exit when the chain has its record and MongoDB does not. */
export const registeredTwice: ExitReason = {
  pattern: /registerUnionNode to blockchain failed[\s\S]{0,300}data already exists/,
  explanation:
    "the chain has the union service's registration, but MongoDB does not. It should recover once wefe-blockchain-data-sync has caught up; see docs/networks/wefe.md",
};
