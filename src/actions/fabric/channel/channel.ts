import { channelCreation, readBlock } from "../../../protocols/fabric/blocks/index.js";
import { pollUntil } from "../../../runtime/poll.js";
import type { ChannelSpec } from "../../../topology/fabric/state/specs.js";
import { adminAction } from "../organization-client.js";

/**
 * Creates the channel if it does not exist. Concurrent runs create it only once. A separate action updates its
 * configuration.
 */
export const channel = adminAction(async (client, { channel, version, mspIds }: ChannelSpec) => {
  const hash = await pollUntil(client.deadline, `channel ${channel} on the orderers`, async () => {
    const block = await client.reader({ channel }).genesisBlock();
    if (block) return { done: readBlock(block).hash };
    const refused = await client.change(channel, channelCreation({ version, channel, mspIds }));
    // Resend until the channel exists. The orderers create it only once; "outdated" means that another run did so.
    if (refused && refused.failure !== "outdated")
      throw client.error(`creating channel ${channel}`, refused.reason);
    return { observed: "the orderers do not have the channel yet" };
  });
  return { channel, hash };
});
