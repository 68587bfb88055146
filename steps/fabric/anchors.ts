import { anchorUpdate } from "../../topology/fabric/blocks/index.js";
import type { Step } from "../step.js";
import { OrganizationClient } from "./organization-client.js";
import type { AnchorsSpec, Secrets } from "./specs.js";
import { until } from "./wait.js";

/** Sets the organisation's anchor peers in the channel's configuration, unless they are already as planned. */
export const anchors: Step<AnchorsSpec, Secrets> = {
  run({ place, channel, genesisHash, anchors, revision = 0 }, secrets) {
    const last = process.env.PULUMI_COMMAND_STDOUT;
    // A renewed certificate runs the step too, and must not overwrite anchor peers that were changed by hand.
    if (last && ((JSON.parse(last) as Partial<AnchorsSpec>).revision ?? 0) === revision)
      return Promise.resolve({ changed: false, revision });
    return OrganizationClient.use(place, secrets, async (client) => {
      const reader = client.reader({ channel, genesisHash });
      let changed = false;
      await until(client.deadline, `the anchor peers in channel ${channel}`, async () => {
        const block = await reader.configBlock();
        if (!block) throw client.error(`channel ${channel} is not on the orderers`);
        const update = anchorUpdate(block, place.organization.mspId, anchors);
        if (!update) return { done: true };
        // Fabric refuses the same update twice because of its version, so repeating it does no harm.
        const refused = await client.change(channel, update);
        if (refused && refused.failure !== "outdated")
          throw client.error(`the anchor peers in channel ${channel}`, refused.reason);
        changed ||= refused === undefined;
        return { instead: refused ? "someone else changed the channel" : "the update is not ordered yet" };
      });
      return { changed, revision };
    });
  },
};
