import type { Operations } from "../../steps/fabric/specs.js";
import { onHosts } from "../../test/e2e/support/hosts.js";
import { GatewayPeer, type Person, peersOf } from "../../test/load/gateway-peer.js";
import { readBlock } from "../../topology/fabric/blocks/index.js";
import type { Plan } from "../../topology/model/plan.js";
import type { Bed } from "../bed.js";
import { atEachOrderer, given } from "../orderers.js";
import { quorumLosses, type RequiredMembers } from "./quorum-history.js";

/** Returns the minimum number of running members for each quorum that has a spare member. */
export function requiredMembers({ quorums }: Plan): RequiredMembers[] {
  return quorums
    .map(({ name, kind, members, minInSync }) => ({
      name,
      members: members.map((member) => member.name),
      needed: minInSync ?? (["peer", "orderer"].includes(kind) ? 1 : Math.floor(members.length / 2) + 1),
    }))
    .filter(({ members, needed }) => members.length > needed);
}

/** Runs commands of the product. @throws Error if they took a working quorum down, even briefly */
export async function keepingQuorums(
  bed: Bed,
  quorums: readonly RequiredMembers[],
  commands: () => Promise<void>,
): Promise<void> {
  const since = Date.now() / 1000;
  const running = Object.entries(await bed.containers()).flatMap(([name, { status }]) =>
    status === "running" ? [name] : [],
  );
  await commands();
  const filters = ["start", "kill", "die"].map((event) => `--filter event=${event}`).join(" ");
  const format = "{{.TimeNano}} {{.Action}} {{.Actor.Attributes.name}}";
  const printed = await onHosts(
    `docker events --since ${since} --until ${Date.now() / 1000} ${filters} --format '${format}'`,
    bed.hosts,
  );
  const events = [
    ...Object.values(printed)
      .join("\n")
      .matchAll(/^(\d+) (\w+) (\S+)$/gm),
  ].map(([, time, action = "", container = ""]) => ({
    timeMs: Number(time) / 1e6,
    action,
    member: container.replace(`${bed.stack.name}-`, ""),
  }));
  const losses = quorumLosses(quorums, running, events);
  if (losses.length > 0) throw new Error(`a working quorum was taken down: ${losses.join("; ")}`);
}

/** Returns an organisation's user with its current key. */
export function userOf({ organizations }: Operations, organization: string, user: string): Person {
  const found = organizations.find(({ name }) => name === organization);
  const identity = found?.identities[user];
  if (!found || !identity) throw new Error(`${organization} has no user ${user}`);
  return { mspId: found.mspId, ...identity };
}

/** Reads a block from every peer. @returns `hash HASH` or the error, by peer */
function blockAtPeers(
  { organizations }: Operations,
  user: Person,
  number: number,
): Promise<[string, string][]> {
  return Promise.all(
    organizations.flatMap(peersOf).map(async (node): Promise<[string, string]> => {
      const peer = new GatewayPeer(node, user);
      const result = await peer
        .query("mychannel", "qscc", ["GetBlockByNumber", "mychannel", String(number)], "base64")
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
export async function requireRevoked(operations: Operations, users: readonly Person[]): Promise<void> {
  for (const user of users)
    for (const [peer, result] of await blockAtPeers(operations, user, 0))
      if (!result.includes("access denied"))
        throw new Error(`${peer} does not reject a revoked user of ${user.mspId}: ${result}`);
}

/** Returns the number of the newest block that every orderer has. */
export async function commonBlock(bed: Bed): Promise<number> {
  const newest = await atEachOrderer(
    bed,
    async (client) => readBlock(given(await client.block("mychannel", "newest"))).number,
  );
  return Math.min(...newest.values());
}

/** @throws Error unless all orderers and peers have the same hash for this block, and so for all before it */
export async function requireEqualHashes(bed: Bed, operations: Operations, number: number): Promise<void> {
  const hashes = new Map([
    ...(await atEachOrderer(
      bed,
      async (client) => `hash ${readBlock(given(await client.block("mychannel", number))).hash}`,
    )),
    ...(await blockAtPeers(operations, userOf(operations, "Org1", "User1"), number)),
  ]);
  if (new Set(hashes.values()).size > 1)
    throw new Error(`block ${number} differs: ${JSON.stringify([...hashes])}`);
}
