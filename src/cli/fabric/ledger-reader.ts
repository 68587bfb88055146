import { type DescribedBlock, numbersIn } from "../../topology/model/ledger.js";
import type { LedgerReader } from "../command-extension.js";
import {
  asCaller,
  type Caller,
  type CallerOptions,
  callerOptions,
  onlyChannel,
  selectCaller,
  selectChannels,
} from "./caller.js";
import { readOperations } from "./operations.js";

/** `block` and `tx` for a Fabric network. */
export const fabricLedgerReader: LedgerReader<CallerOptions> = {
  key: "fabric",
  title: "Fabric",
  help: `
Reads from one peer, with a client identity. The status is the peer's validation code. Private data appears as hashes.
Without --channel, tx searches all channels.`,
  examples: [],
  options: callerOptions(),
  async block(stackRef, number, options) {
    const operations = await readOperations(stackRef);
    const channel = onlyChannel(selectChannels(operations, options));
    return fetchBlock(selectCaller(operations, channel, options), "GetBlockByNumber", number);
  },
  ledgersOf: ({ networks }) =>
    (networks.fabric?.channels ?? []).map(({ name }) => ({ name, options: { channel: name } })),
  async summaries(stackRef, range, options) {
    const operations = await readOperations(stackRef);
    const caller = selectCaller(operations, onlyChannel(selectChannels(operations, options)), options);
    const blocks = await fetchBlocks(caller, "GetBlockByNumber", async (latest) =>
      numbersIn(range, await latest()),
    );
    return blocks.map(({ number, hash, transactions }) => {
      // A block has no time, so this is the time that the client of its first transaction gave.
      const time = transactions[0]?.details.time;
      return { number, hash, ...(typeof time === "string" && { time }), transactions: transactions.length };
    });
  },
  async blockIn(stackRef, ledger, number) {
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
  },
  async blockOf(stackRef, id, options) {
    const operations = await readOperations(stackRef);
    for (const channel of selectChannels(operations, options)) {
      const block = await fetchBlock(selectCaller(operations, channel, options), "GetBlockByTxID", id);
      if (block) return block;
    }
    return undefined;
  },
};

/** What a peer's block store reports for an unknown block or transaction (common/ledger/blkstorage/blockindex.go). */
const notFound = /no such (block number|transaction ID)|entry not found in index/i;

/** @param key a block number or transaction ID. Default: the latest block */
async function fetchBlock(
  caller: Caller,
  query: string,
  key: number | string | undefined,
): Promise<DescribedBlock | undefined> {
  return (await fetchBlocks(caller, query, async (latest) => [key ?? (await latest())]))[0];
}

/** Reads blocks from one peer, and omits those that it lacks. @param select returns their numbers or transaction IDs */
async function fetchBlocks(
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
