import { randomBytes } from "node:crypto";
import { dialledOrderers } from "../ops/fabric/dialled-orderers.js";
import { watched } from "../ops/site.js";
import { OrdererClient } from "../steps/fabric/orderer-client.js";
import { observe } from "../steps/gates/observe.js";
import {
  type ChannelConfig,
  configOf,
  configSignature,
  configUpdate,
  readBlock,
  readChannelConfig,
  type SigningIdentity,
  updateEnvelope,
} from "../topology/fabric/blocks/index.js";
import type { Edit } from "../topology/fabric/blocks/testing/edits.js";
import { ordererQuorum } from "../topology/fabric/ordering/orderer.js";
import type { Plan } from "../topology/model/plan.js";
import type { PlannedQuorum } from "../topology/model/quorum.js";
import { leaderOf } from "../topology/quorum/health.js";
import type { Bed } from "./bed.js";

/** Returns a planned quorum. @throws Error if it does not exist */
export function quorumOf({ quorums }: Plan, name: string): PlannedQuorum {
  const found = quorums.find((quorum) => quorum.name === name);
  if (!found) throw new Error(`the plan has no quorum ${name}`);
  return found;
}

/** Queries each orderer directly as an administrator. @returns the responses by orderer */
export async function atEachOrderer<T>(
  bed: Bed,
  ask: (client: OrdererClient, admins: readonly SigningIdentity[]) => Promise<T>,
): Promise<Map<string, T>> {
  const { administrators, orderers } = await bed.operations();
  if (!administrators) throw new Error("the stack's outputs have no administrators");
  const { sender, admins } = administrators;
  return bed.atSite(async ({ plan, reach }) => {
    const answers = dialledOrderers(quorumOf(plan, ordererQuorum), plan, orderers.tlsCaCertificate).map(
      async (one) => [one.name, await ask(new OrdererClient(one, sender, reach), admins)] as const,
    );
    return new Map(await Promise.all(answers));
  });
}

/** Returns the block in an orderer's response. @throws Error if the request was rejected */
export function given(answer: Awaited<ReturnType<OrdererClient["block"]>>): Uint8Array {
  if (answer instanceof Uint8Array) return answer;
  throw new Error(`an orderer returned no block: ${answer.status}`);
}

/** Returns a channel's configuration, by orderer. */
export function configurations(bed: Bed, channel: string): Promise<Map<string, ChannelConfig>> {
  return atEachOrderer(bed, async (client) => readChannelConfig(given(await client.configBlock(channel))));
}

/** Returns the hashes of all blocks of a channel, by orderer. */
export function blockHashes(bed: Bed, channel: string): Promise<Map<string, string[]>> {
  return atEachOrderer(bed, async (client) => {
    const newest = readBlock(given(await client.block(channel, "newest"))).number;
    const hashes: string[] = [];
    for (let number = 0; number <= newest; number += 1)
      hashes.push(readBlock(given(await client.block(channel, number))).hash);
    return hashes;
  });
}

/** Returns the orderer that leads the most channels. @throws Error if there is no leader */
export function leadingOrderer(bed: Bed): Promise<string> {
  return bed.atSite(async (site) => {
    const quorum = watched(quorumOf(site.plan, ordererQuorum), site);
    const leader = leaderOf(quorum, await observe(quorum, site.reach));
    if (leader === undefined) throw new Error("the orderers have no leader");
    return leader;
  });
}

/** Updates `mychannel` outside the stack, signed by all admins. */
export async function updateByHand(bed: Bed, edit: Edit): Promise<void> {
  await atEachOrderer(bed, async (client, admins) => {
    if (!client.orderer.name.startsWith("orderer0")) return;
    const { root } = configOf(given(await client.configBlock("mychannel")));
    const to = root.cloneMessage();
    edit(to);
    const update = configUpdate("mychannel", root, to);
    if (!update) return;
    const signatures = admins.map((admin) => configSignature(update, admin, randomBytes(24)));
    const refused = await client.update("mychannel", updateEnvelope(update, signatures));
    if (refused) throw new Error(refused.info);
  });
}
