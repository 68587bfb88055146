import { anchorUpdate } from "../../../protocols/fabric/blocks/index.js";
import { pollUntil } from "../../../runtime/poll.js";
import type { AnchorsSpec } from "../../../topology/fabric/state/specs.js";
import type { Action } from "../../action.js";
import { OrganizationClient } from "../organization-client.js";
import type { Secrets } from "../specs.js";

/** Sets the organisation's anchor peers in the channel configuration, unless they already match the plan. */
export const anchors: Action<
  AnchorsSpec & { readonly isAbsent?: true },
  Secrets,
  { readonly changed: boolean; readonly revision: number }
> = {
  run({ adminContext, channel, genesisHash, anchors, revision = 0, isAbsent }, secrets, previous) {
    if (isAbsent) return Promise.resolve({ changed: false, revision: -1 });
    // A certificate renewal also runs the action, and must not overwrite manually changed anchor peers.
    if (previous?.revision === revision) return Promise.resolve({ changed: false, revision });
    return OrganizationClient.use(adminContext, secrets, async (client) => {
      const reader = client.reader({ channel, genesisHash });
      let changed = false;
      await pollUntil(client.deadline, `the anchor peers in channel ${channel}`, async () => {
        const block = await reader.configBlock();
        if (!block) throw client.error(`channel ${channel} does not exist on the orderers`);
        const update = anchorUpdate(block, adminContext.organization.mspId, anchors);
        if (!update) return { done: true };
        // Resending is safe, because Fabric rejects a duplicate update as a version conflict.
        const refused = await client.change(channel, update);
        if (refused && refused.failure !== "outdated")
          throw client.error(`cannot set the anchor peers in channel ${channel}`, refused.reason);
        changed ||= refused === undefined;
        return {
          observed: refused ? "the channel was updated concurrently" : "the update is not ordered yet",
        };
      });
      return { changed, revision };
    });
  },
};
