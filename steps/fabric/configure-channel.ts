import { Links } from "../../hosts/links.js";
import { reachOver } from "../../hosts/reach-over.js";
import { channelRoot, configOf, nextChange } from "../../topology/fabric/blocks/index.js";
import type { Step } from "../step.js";
import { ChannelOrderers } from "./channel-orderers.js";
import type { ConfigureChannelSecrets, ConfigureChannelSpec } from "./specs.js";

/**
 * Brings a channel to what the stack says: orderers that lack it join, then its configuration is changed, one change after
 * the other, each signed by the organisations that it needs. Interrupted anywhere, the next run goes on.
 */
export const configureChannel: Step<ConfigureChannelSpec, ConfigureChannelSecrets> = {
  run: (spec, secrets) =>
    Links.during(async (links) => {
      const { channel, wanted, kind, managed } = spec;
      const orderers = new ChannelOrderers(spec, secrets, reachOver(links));
      const root = channelRoot(wanted, kind);
      await orderers.join(secrets.firstBlock, root, process.env.PULUMI_COMMAND_STDOUT ? "founded" : "new");
      for (;;) {
        const { config } = configOf(await orderers.configBlock());
        const present = config.getChannelGroup();
        const change = present && nextChange(present, root, managed);
        if (!present || !change) return { channel };
        process.stderr.write(`${channel}: ${change.what}\n`);
        await orderers.change(config, change);
      }
    }),
};
