import type { Operations } from "../../../src/actions/fabric/specs.js";
import { readBlock } from "../../../src/protocols/fabric/blocks/index.js";
import type { Plan } from "../../../src/topology/plan/model/plan.js";
import { GatewayPeer, peersOf, type UserCredentials } from "../../support/load/gateway-peer.js";
import { queryEachOrderer, requireBlock } from "../orderers.js";
import type { TestEnvironment } from "../test-environment.js";
import type { RequiredMembers } from "./quorum-history.js";

/** Returns the minimum number of running members for each quorum that tolerates at least one failure. */
export function requiredMembers({ quorums }: Plan): RequiredMembers[] {
  return quorums
    .map(({ name, kind, members, minInSync }) => ({
      name,
      members: members.map((member) => member.name),
      needed: minInSync ?? (["peer", "orderer"].includes(kind) ? 1 : Math.floor(members.length / 2) + 1),
    }))
    .filter(({ members, needed }) => members.length > needed);
}

/** Returns an organisation's user with its current key. */
export function userOf({ organizations }: Operations, organization: string, user: string): UserCredentials {
  const found = organizations.find(({ name }) => name === organization);
  const identity = found?.identities[user];
  if (!found || !identity) throw new Error(`${organization} has no user ${user}`);
  return { mspId: found.mspId, ...identity, key: String(identity.key) };
}

/** Reads a block from every peer. @returns `hash HASH` or the error, by peer */
function readBlockFromPeers(
  { organizations }: Operations,
  user: UserCredentials,
  number: number,
  channel = "mychannel",
): Promise<[string, string][]> {
  return Promise.all(
    organizations.flatMap(peersOf).map(async (node): Promise<[string, string]> => {
      const peer = new GatewayPeer(node, user);
      const result = await peer
        .query(channel, "qscc", ["GetBlockByNumber", channel, String(number)], "base64")
        .then(
          (reply) =>
            "answer" in reply ? `hash ${readBlock(Buffer.from(reply.answer, "base64")).hash}` : reply.refused,
          String,
        );
      peer.close();
      return [node.name, result];
    }),
  );
}

/** @throws Error unless every peer denies each of these users access */
export async function requireRevoked(
  operations: Operations,
  users: readonly UserCredentials[],
  channel?: string,
): Promise<void> {
  for (const user of users)
    for (const [peer, result] of await readBlockFromPeers(operations, user, 0, channel))
      if (!result.includes("access denied"))
        throw new Error(`${peer} does not reject a revoked user of ${user.mspId}: ${result}`);
}

/** Returns the number of the newest block that every orderer has. */
export async function commonBlock(testEnv: TestEnvironment): Promise<number> {
  const newest = await queryEachOrderer(
    testEnv,
    async (client) => readBlock(requireBlock(await client.block("mychannel", "newest"))).number,
  );
  return Math.min(...newest.values());
}

/** @throws Error unless all orderers and peers have the same hash for this block (so all earlier blocks match too) */
export async function requireEqualHashes(
  testEnv: TestEnvironment,
  operations: Operations,
  number: number,
): Promise<void> {
  const hashes = new Map([
    ...(await queryEachOrderer(
      testEnv,
      async (client) => `hash ${readBlock(requireBlock(await client.block("mychannel", number))).hash}`,
    )),
    ...(await readBlockFromPeers(operations, userOf(operations, "Org1", "User1"), number)),
  ]);
  if (new Set(hashes.values()).size > 1)
    throw new Error(`block ${number} differs: ${JSON.stringify([...hashes])}`);
}
