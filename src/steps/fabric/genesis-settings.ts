import type { Step } from "../step.js";

/** Records when a network was created. Pulumi stores the step's input, which holds the genesis settings. */
export const genesisSettingsStep: Step<unknown> = {
  run: async () => ({ at: new Date().toISOString() }),
};
