import { fetchBlock, fetchBlocks } from "../../operations/fabric/blocks.js";
import {
  type CallerOptions,
  onlyChannel,
  selectCaller,
  selectChannels,
} from "../../operations/fabric/caller.js";
import { readOperations } from "../../operations/fabric/operations.js";
import { numbersIn } from "../../topology/model/ledger.js";
import type { LedgerReader } from "../command-extension.js";
import { callerOptions } from "./caller-options.js";

/** `block` and `tx` for a Fabric network. */
export const fabricLedgerReader: LedgerReader<CallerOptions> = {
  key: "fabric",
  title: "Fabric",
  help: `
Reads from one peer, with a client identity. The status is the peer's validation code. Private data appears as hashes.
Without --channel, tx searches all channels.`,
  examples: [],
  options: callerOptions("read"),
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
  async blockOf(stackRef, id, options) {
    const operations = await readOperations(stackRef);
    for (const channel of selectChannels(operations, options)) {
      const block = await fetchBlock(selectCaller(operations, channel, options), "GetBlockByTxID", id);
      if (block) return block;
    }
    return undefined;
  },
};
