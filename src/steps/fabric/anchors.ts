import { pollUntil } from "../../runtime/poll.js";
import { anchorUpdate } from "../../topology/fabric/blocks/index.js";
import { lastResult } from "../input.js";
import type { Step } from "../step.js";
import { OrganizationClient } from "./organization-client.js";
import type { AnchorsSpec, Secrets } from "./specs.js";

/** Sets the organisation's anchor peers in the channel configuration, unless they already match the plan. */
export const anchors: Step<AnchorsSpec & { readonly isAbsent?: true }, Secrets> = {
  run({ place, channel, genesisHash, anchors, revision = 0, isAbsent }, secrets) {
    if (isAbsent) return Promise.resolve({ changed: false, revision: -1 });
    const last = lastResult();
    // A certificate renewal also runs the step, and must not overwrite manually changed anchor peers.
    if (last && ((JSON.parse(last) as Partial<AnchorsSpec>).revision ?? 0) === revision)
      return Promise.resolve({ changed: false, revision });
    return OrganizationClient.use(place, secrets, async (client) => {
      const reader = client.reader({ channel, genesisHash });
      let changed = false;
      await pollUntil(client.deadline, `the anchor peers in channel ${channel}`, async () => {
        const block = await reader.configBlock();
        if (!block) throw client.error(`channel ${channel} does not exist on the orderers`);
        const update = anchorUpdate(block, place.organization.mspId, anchors);
        if (!update) return { done: true };
        // Resending is safe, because Fabric rejects a duplicate update as a version conflict.
        const refused = await client.change(channel, update);
        if (refused && refused.failure !== "outdated")
          throw client.error(`cannot set the anchor peers in channel ${channel}`, refused.reason);
        changed ||= refused === undefined;
        return {
          instead: refused ? "the channel was updated concurrently" : "the update is not ordered yet",
        };
      });
      return { changed, revision };
    });
  },
};
