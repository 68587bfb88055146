import { ChannelOrderers } from "../../steps/fabric/channel-orderers.js";
import { configOf, withoutOrderer } from "../../topology/fabric/blocks/index.js";
import type { LeavingMember } from "../kind.js";
import { dialledOrderers } from "./dialled-orderers.js";
import { readOperations } from "./operations.js";

/** Seconds until a change of a channel is in a block. */
const deadlineSeconds = 120;

/**
 * Takes an orderer out of the channels that the others serve. Peers would go on sending it transactions, and it refuses them
 * until it has the channels again. `pulumi up` lets it in.
 */
export async function leaveChannels({
  service: { name },
  quorum,
  ledgers,
  plan,
  reach,
  place,
}: LeavingMember): Promise<void> {
  const { administrators, channels, orderers: known } = await readOperations(place);
  // Outputs of an earlier release do not tell who signs. It then leaves once it runs.
  if (!administrators) return;
  const all = dialledOrderers(quorum, plan, known.tlsCaCertificate);
  const orderers = all.filter((orderer) => orderer.name !== name);
  const leaving = all.find((orderer) => orderer.name === name);
  if (!leaving) throw new Error(`${name} is none of the orderers`);
  const secrets = { ...administrators, clients: {} };
  for (const channel of ledgers) {
    const { genesisHash } = channels.find((one) => one.name === channel) ?? {};
    const others = new ChannelOrderers({ channel, genesisHash, orderers, deadlineSeconds }, secrets, reach);
    const { config, root: present } = configOf(await others.configBlock());
    const change = withoutOrderer(present, `${leaving.host}:${leaving.port}`);
    if (!change) continue;
    process.stderr.write(`${channel}: ${change.what}\n`);
    await others.change(config, change);
  }
}
