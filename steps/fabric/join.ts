import { readBlock } from "../../topology/fabric/blocks/index.js";
import type { Step } from "../step.js";
import { joinAction } from "./actions.js";
import { OrganizationClient } from "./organization-client.js";
import { heightOf, joinedChannels, payloadOf, systemCall } from "./peers.js";
import type { JoinSpec, Secrets } from "./specs.js";
import { type Target, targetsIn } from "./targets.js";
import { until } from "./wait.js";

/** Joins the organisation's peers that have not joined; a peer with another network's ledger is refused. */
export const join: Step<JoinSpec, Secrets> = {
  run({ place, channel, genesisHash, peers }, secrets) {
    return OrganizationClient.use(place, secrets, async (client) => {
      const block = await client.reader({ channel, genesisHash }).genesisBlock();
      if (!block) throw client.error(`channel ${channel} is not on the orderers`);
      const joined = targetsIn({ ...place.organization, peers }).map(async (target) => {
        const { name } = target.node;
        const ledger = await ledgerOf(client, target, channel);
        const action = joinAction({ ledger, orderers: readBlock(block).hash });
        if (action.action === "refuse") throw client.error(`peer ${name}, channel ${channel}`, action.reason);
        if (action.action === "join") await joinPeer(client, target, block);
        const height = await until(client.deadline, `${name} to have blocks of ${channel}`, async () => {
          const height = await heightOf(client, target, channel);
          return height ? { done: height } : { instead: `height ${height ?? "unknown"}` };
        });
        return [name, height] as const;
      });
      return { heights: Object.fromEntries(await Promise.all(joined)) };
    });
  },
};

/** Hash of the peer's own block 0, or undefined when it has not joined. */
async function ledgerOf(
  client: OrganizationClient,
  target: Target,
  channel: string,
): Promise<string | undefined> {
  if (!(await joinedChannels(client, target)).includes(channel)) return undefined;
  const call = systemCall("qscc", "GetBlockByNumber", [channel, "0"], channel);
  const answer = await client.askPatiently(target, call);
  return readBlock(payloadOf(client, target, `the first block of ${channel}`, answer)).hash;
}

async function joinPeer(client: OrganizationClient, target: Target, block: Uint8Array): Promise<void> {
  const answer = await client.askPatiently(target, systemCall("cscc", "JoinChain", [block]));
  if ("failure" in answer && answer.failure === "already") return;
  payloadOf(client, target, "joining", answer);
}
