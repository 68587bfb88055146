import { channelCreation, readBlock } from "../../topology/fabric/blocks/index.js";
import type { Step } from "../step.js";
import { OrganizationClient } from "./organization-client.js";
import type { ChannelSpec, Secrets } from "./specs.js";
import { until } from "./wait.js";

/**
 * Creates the channel if the orderers do not have it. Two runs at the same time create it only once. Its configuration is
 * changed by another step.
 */
export const channel: Step<ChannelSpec, Secrets> = {
  run({ place, channel, version, mspIds }, secrets) {
    return OrganizationClient.use(place, secrets, async (client) => {
      const hash = await until(client.deadline, `channel ${channel} on the orderers`, async () => {
        const block = await client.reader({ channel }).genesisBlock();
        if (block) return { done: readBlock(block).hash };
        const refused = await client.change(channel, channelCreation({ version, channel, mspIds }));
        // Sent again until the channel is there: the orderers make it once. "Outdated" means that someone else created the channel meanwhile.
        if (refused && refused.failure !== "outdated")
          throw client.error(`making channel ${channel}`, refused.reason);
        return { instead: "the orderers do not have it yet" };
      });
      return { channel, hash };
    });
  },
};
