import type { DescribedBlock } from "../../topology/model/ledger.js";
import type { StackRef } from "../stack/stack-ref.js";
import type { Caller } from "./caller.js";
import { asCaller, selectCaller } from "./caller.js";
import { readOperations } from "./operations.js";

/** Reads a block from any organisation's peer. */
export async function blockIn(stackRef: StackRef, ledger: string, number: number | undefined) {
  const operations = await readOperations(stackRef);
  const channel = operations.channels.find(({ name }) => name === ledger);
  if (!channel) return "unmanaged";
  let failure: unknown;
  for (const org of channel.organizations)
    try {
      // A user may have been revoked outside the stack. Every update needs the admin.
      return await fetchBlock(
        selectCaller(operations, channel, { org, user: "Admin" }),
        "GetBlockByNumber",
        number,
      );
    } catch (error) {
      failure ??= error;
    }
  throw failure;
}

/** What a peer's block store reports for an unknown block or transaction (common/ledger/blkstorage/blockindex.go). */
const notFound = /no such (block number|transaction ID)|entry not found in index/i;

/** @param key a block number or transaction ID. Default: the latest block */
export async function fetchBlock(
  caller: Caller,
  query: string,
  key: number | string | undefined,
): Promise<DescribedBlock | undefined> {
  return (await fetchBlocks(caller, query, async (latest) => [key ?? (await latest())]))[0];
}

/** Reads blocks from one peer, and omits those that it lacks. @param select returns their numbers or transaction IDs */
export async function fetchBlocks(
  caller: Caller,
  query: string,
  select: (latest: () => Promise<number>) => Promise<readonly (number | string)[]>,
): Promise<DescribedBlock[]> {
  // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
  const { describeBlock } = await import("../../topology/fabric/blocks/describe.js");
  const { payloadOf, queryPeerHeight, systemCall } = await import("../../actions/fabric/peers.js");
  const channel = caller.channel.name;
  return asCaller(caller, async (client, target) => {
    const blocks: DescribedBlock[] = [];
    for (const key of await select(async () => ((await queryPeerHeight(client, target, channel)) ?? 1) - 1)) {
      const response = await client.query(target, systemCall("qscc", query, [channel, String(key)], channel));
      if (!("failure" in response && notFound.test(response.reason)))
        blocks.push(describeBlock(payloadOf(client, target, query, response)));
    }
    return blocks;
  });
}
