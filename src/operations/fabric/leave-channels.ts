import { configOf, withoutOrderer } from "../../protocols/fabric/blocks/index.js";
import type { LeavingMember } from "../command-hooks.js";
import { channelClient } from "./channel-client.js";
import { readOperations } from "./operations.js";

/**
 * Removes an orderer from the channels that the remaining orderers serve, so that peers stop sending it transactions
 * that it would reject. `pulumi up` adds the orderer back after the rebuild.
 */
export async function leaveChannels({
  service,
  ledgers,
  plan,
  runtime,
  stackRef,
}: LeavingMember): Promise<void> {
  const operations = await readOperations(stackRef);
  const leaving = plan.networks.fabric?.ordering.endpoints[service.name];
  if (!leaving) throw new Error(`${service.name} is not an orderer`);
  const own = operations.administrators.admins.map(({ mspId }) => mspId);
  for (const channel of ledgers) {
    const others = channelClient({ stackRef, plan, runtime, operations }, channel, service.name);
    const { config, root: present } = configOf(await others.configBlock());
    const change = withoutOrderer(present, `${leaving.host}:${leaving.port}`, own);
    if (!change) continue;
    process.stderr.write(`${channel}: ${change.what}\n`);
    await others.change(config, change);
  }
}
