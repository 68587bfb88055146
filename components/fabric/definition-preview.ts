import * as pulumi from "@pulumi/pulumi";
import type { CommitSpec } from "../../src/steps/fabric/specs.js";
import {
  cannotFollow,
  type DefinedChaincode,
  definitionChanges,
  desiredDefinition,
} from "../../src/topology/fabric/definition.js";

/**
 * Returns a hook that previews changes to a chaincode definition. The hook fails if the new definition is not a valid
 * successor of the committed one in the state. Otherwise, the approvals would fail in the middle of an update.
 */
export function definitionPreview(channel: string, now: DefinedChaincode): pulumi.ResourceHook {
  return new pulumi.ResourceHook(
    `${channel}-${now.name}-definition`,
    async ({ oldInputs }) => {
      const { CONSORTIUM_STEP: spec } = (oldInputs?.environment ?? {}) as {
        readonly CONSORTIUM_STEP?: string;
      };
      if (spec === undefined) return;
      const { chaincode: before } = JSON.parse(spec) as CommitSpec;
      const refused = cannotFollow(desiredDefinition(now), desiredDefinition(before));
      if (refused !== undefined)
        throw new Error(
          `fabric.channels.${channel}.chaincodes.${now.name}: ${refused}. ` +
            "This check uses the last completed update. If the channel has a newer definition, run pulumi up with that definition first",
        );
      for (const line of definitionChanges(before, now))
        await pulumi.log.info(`channel ${channel}: chaincode ${now.name}: ${line}`);
    },
    { onDryRun: true },
  );
}
