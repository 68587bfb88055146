import { randomBytes } from "node:crypto";
import { OrdererClient } from "../../src/actions/fabric/orderer-client.js";
import { ordererConnections } from "../../src/actions/fabric/orderer-connections.js";
import { observe } from "../../src/actions/gates/observe.js";
import { quorumWithClient } from "../../src/operations/command-context.js";
import {
  type ChannelConfig,
  configOf,
  configUpdate,
  readBlock,
  readChannelConfig,
  type SigningIdentity,
  updateEnvelope,
} from "../../src/protocols/fabric/blocks/index.js";
import { ordererQuorum } from "../../src/topology/fabric/plan/ordering/orderer.js";
import { leaderOf } from "../../src/topology/health/quorum/health.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../src/topology/plan/model/quorum.js";
import type { Edit } from "../support/protocols/blocks/edits.js";
import { signUpdate } from "../support/protocols/blocks/signed.js";
import type { TestEnvironment } from "./test-environment.js";

/** Returns a planned quorum. @throws Error if it does not exist */
export function quorumOf({ quorums }: Plan, name: string): PlannedQuorum {
  const found = quorums.find((quorum) => quorum.name === name);
  if (!found) throw new Error(`the plan has no quorum ${name}`);
  return found;
}

/** Queries each orderer directly as an administrator. @returns the responses by orderer */
export async function queryEachOrderer<T>(
  testEnv: TestEnvironment,
  query: (client: OrdererClient, admins: readonly SigningIdentity[]) => Promise<T>,
): Promise<Map<string, T>> {
  const { administrators, orderers } = await testEnv.operations();
  if (!administrators) throw new Error("the stack's outputs have no administrators");
  const { sender, admins } = administrators;
  return testEnv.withContext(async ({ plan, runtime }) => {
    const responses = ordererConnections(quorumOf(plan, ordererQuorum), plan, orderers.tlsCaCertificate).map(
      async (one) => [one.name, await query(new OrdererClient(one, sender, runtime), admins)] as const,
    );
    return new Map(await Promise.all(responses));
  });
}

/** Returns the block in an orderer's response. @throws Error if the request was rejected */
export function requireBlock(response: Awaited<ReturnType<OrdererClient["block"]>>): Uint8Array {
  if (response instanceof Uint8Array) return response;
  throw new Error(`an orderer returned no block: ${response.status}`);
}

/** Returns a channel's configuration, by orderer. */
export function fetchChannelConfigs(
  testEnv: TestEnvironment,
  channel: string,
): Promise<Map<string, ChannelConfig>> {
  return queryEachOrderer(testEnv, async (client) =>
    readChannelConfig(requireBlock(await client.configBlock(channel))),
  );
}

/** Returns the hashes of all blocks of a channel, by orderer. */
export function fetchBlockHashes(testEnv: TestEnvironment, channel: string): Promise<Map<string, string[]>> {
  return queryEachOrderer(testEnv, async (client) => {
    const newest = readBlock(requireBlock(await client.block(channel, "newest"))).number;
    const hashes: string[] = [];
    for (let number = 0; number <= newest; number += 1)
      hashes.push(readBlock(requireBlock(await client.block(channel, number))).hash);
    return hashes;
  });
}

/** Returns the orderer that leads the most channels. @throws Error if there is no leader */
export function findOrdererLeader(testEnv: TestEnvironment): Promise<string> {
  return testEnv.withContext(async (context) => {
    const quorum = quorumWithClient(quorumOf(context.plan, ordererQuorum), context);
    const leader = leaderOf(quorum, await observe(quorum, context.runtime));
    if (leader === undefined) throw new Error("the orderers have no leader");
    return leader;
  });
}

/** Submits a configuration update for `mychannel` without Pulumi. All admins sign the update. */
export async function updateChannelManually(testEnv: TestEnvironment, edit: Edit): Promise<void> {
  await queryEachOrderer(testEnv, async (client, admins) => {
    if (!client.orderer.name.startsWith("orderer0")) return;
    const { root } = configOf(requireBlock(await client.configBlock("mychannel")));
    const to = root.cloneMessage();
    edit(to);
    const update = configUpdate("mychannel", root, to);
    if (!update) return;
    const signatures = admins.map((admin) => signUpdate(update, admin, randomBytes(24)));
    const refused = await client.update("mychannel", updateEnvelope(update, signatures));
    if (refused) throw new Error(refused.info);
  });
}
