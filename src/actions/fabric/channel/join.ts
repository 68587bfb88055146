import { readBlock } from "../../../protocols/fabric/blocks/index.js";
import { conditionOf } from "../../../runtime/condition.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { Deadline, pollUntil } from "../../../runtime/poll.js";
import type { JoinSpec } from "../../../topology/fabric/state/specs.js";
import { joinAction } from "../chaincode/actions.js";
import { adminAction, type OrganizationClient } from "../organization-client.js";
import { joinedChannels, payloadOf, queryPeerHeight, systemCall } from "../peers.js";
import { type Target, targetsIn } from "../targets.js";
import { storeOrderers } from "./peer-files.js";

/** Joins the organisation's peers to the channel. Rejects a peer that holds another network's ledger. */
export const join = adminAction(async (client, spec: JoinSpec) => {
  const { adminContext, channel, peers, containers, invitation } = spec;
  const block = await firstBlockOf(client, spec);
  const goal = invitation?.height ?? (await client.orderedHeight(channel));
  const joined = targetsIn({ ...adminContext.organization, peers }).map(async (target) => {
    const { name } = target.node;
    // Until a peer has the block that admitted its organisation, it answers no query about the channel.
    if (invitation && (await joinedChannels(client, target)).includes(channel))
      await catchUp(client, target, channel, 1);
    const ledger = await readPeerBlockHash(client, target, channel, 0);
    const action = joinAction({ ledger, orderers: readBlock(block).hash });
    if (action.action === "refuse") throw client.error(`peer ${name}, channel ${channel}`, action.reason);
    if (action.action === "join") await joinPeer(client, target, block);
    const height = await catchUp(client, target, channel, goal);
    // `channel accept` has reviewed this block, which so far was only its sender's claim.
    const { number = 0, hash } = invitation?.block ?? {};
    if (invitation && (await readPeerBlockHash(client, target, channel, number)) !== hash)
      throw client.error(
        `peer ${name}, channel ${channel}`,
        `its block ${number} is not the invitation's, so others may be able to act in your organisation's name. Ask a member for a new invitation, and run npx consortium channel accept`,
      );
    return [name, height] as const;
  });
  const heights = Object.fromEntries(await Promise.all(joined));
  await withRuntime((runtime) => Promise.all(containers.map((peer) => storeOrderers(peer, spec, runtime))));
  return { heights };
});

/** Returns the block with which peers join a channel. @throws Error if the orderers do not have the channel */
export async function firstBlockOf(
  client: OrganizationClient,
  { channel, genesisHash, invitation }: JoinSpec,
): Promise<Uint8Array> {
  const block = invitation
    ? Buffer.from(invitation.genesisBlock, "base64")
    : await client.reader({ channel, genesisHash }).genesisBlock();
  if (!block) throw client.error(`channel ${channel} does not exist on the orderers`);
  return block;
}

/** Waits for the peer to catch up, because later actions query it. Each new block resets the deadline. */
async function catchUp(
  client: OrganizationClient,
  target: Target,
  channel: string,
  goal: number,
): Promise<number> {
  const what = `${target.node.name} to reach height ${goal} of ${channel}`;
  const reached = await pollUntil(new Deadline(client.adminContext.deadlineSeconds), what, async () => {
    const height = (await queryPeerHeight(client, target, channel)) ?? 0;
    return height >= goal
      ? { done: height }
      : {
          observed:
            height > 0
              ? conditionOf({ at: height, of: goal })
              : `it lacks the block that admitted its organisation; check that it reaches the orderers (${client.logsHint(target.node)}). If their CA or addresses have changed, accept a new invitation. FORBIDDEN in the log means that the admission was withdrawn`,
        };
  });
  client.deadline.renew();
  return reached;
}

/** Returns the hash of one of the peer's blocks, or undefined when it has not joined. */
async function readPeerBlockHash(
  client: OrganizationClient,
  target: Target,
  channel: string,
  number: number,
): Promise<string | undefined> {
  if (!(await joinedChannels(client, target)).includes(channel)) return undefined;
  const call = systemCall("qscc", "GetBlockByNumber", [channel, String(number)], channel);
  const response = await client.queryWithRetry(target, call);
  return readBlock(payloadOf(client, target, `block ${number} of ${channel}`, response)).hash;
}

async function joinPeer(client: OrganizationClient, target: Target, block: Uint8Array): Promise<void> {
  const response = await client.queryWithRetry(target, systemCall("cscc", "JoinChain", [block]));
  if ("failure" in response && response.failure === "already") return;
  payloadOf(client, target, "joining", response);
}
