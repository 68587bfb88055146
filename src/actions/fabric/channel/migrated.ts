import { targets } from "../../../topology/fabric/changes/migration/targets.js";
import type { Action } from "../../action.js";
import type { MigratedSpec } from "../specs.js";

/** Returns the transition to record in the genesis settings. @throws Error unless the migration is done */
export const migrated: Action<MigratedSpec, Record<string, never>, MigratedSpec["transition"]> = {
  async run({ stack, since, direction, transition }) {
    if (since !== undefined) return { ...transition, at: since };
    throw new Error(
      `${stack} has not been migrated ${direction} yet; nothing was changed.\n` +
        `Next: revert your change to the stack file and run npx consortium ${targets[direction].command}. That command prints the changes to make afterwards.`,
    );
  },
};
