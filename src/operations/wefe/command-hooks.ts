import type { CommandHooks } from "../command-hooks.js";
import { wefeRehearsal } from "./rehearsal.js";

/** WeFe's hooks for the generic commands. Its ledger and its CAs are those of FISCO BCOS. */
export const wefeCommandHooks: CommandHooks = {
  key: "wefe",
  inspection: {
    examine: async () => [],
    rotations: () => [],
    drift: async () => ({ drift: [], failedQueries: [], skippedChecks: [] }),
  },
  backup: {
    blockIn: async () => undefined,
    removedCas: () => [],
    rehearsal: async (_, { plan }) => plan.networks.wefe && wefeRehearsal,
  },
  partners: {},
};
