import { ChannelOrderers } from "../../steps/fabric/channel-orderers.js";
import { configOf, withoutOrderer } from "../../topology/fabric/blocks/index.js";
import type { LeavingMember } from "../command-hooks.js";
import { readOperations } from "./operations.js";
import { ordererConnections } from "./orderer-connections.js";

/** Timeout for a channel update to be committed. */
const deadlineSeconds = 120;

/**
 * Removes an orderer from the channels that the remaining orderers serve, so that peers stop sending it transactions
 * that it would reject. `pulumi up` adds the orderer back after the rebuild.
 */
export async function leaveChannels(member: LeavingMember): Promise<void> {
  const { service, quorum, ledgers, plan, runtime, place } = member;
  const { administrators, channels, orderers: known } = await readOperations(place);
  // Outputs of earlier releases have no admin identities. The orderer is then removed after it has started.
  if (!administrators) return;
  const all = ordererConnections(quorum, plan, known.tlsCaCertificate);
  const orderers = all.filter((orderer) => orderer.name !== service.name);
  const leaving = plan.networks.fabric?.ordering.endpoints[service.name];
  if (!leaving) throw new Error(`${service.name} is not an orderer`);
  const secrets = { ...administrators, clients: {} };
  for (const channel of ledgers) {
    const { genesisHash } = channels.find((one) => one.name === channel) ?? {};
    const others = new ChannelOrderers({ channel, genesisHash, orderers, deadlineSeconds }, secrets, runtime);
    const { config, root: present } = configOf(await others.configBlock());
    const change = withoutOrderer(present, `${leaving.host}:${leaving.port}`);
    if (!change) continue;
    process.stderr.write(`${channel}: ${change.what}\n`);
    await others.change(config, change);
  }
}
