import {
  concurrentRequests,
  describeChainBlock,
  readChainBlock,
  withHighestNode,
} from "../../operations/fisco/blocks.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { numbersIn } from "../../topology/model/ledger.js";
import type { LedgerReader } from "../command-extension.js";

/** `block` and `tx` for a FISCO BCOS chain. */
export const fiscoLedgerReader: LedgerReader<object> = {
  key: "fisco",
  title: "FISCO BCOS",
  help: `
Reads from the responding node with the highest block. The status is that of the receipt: 0 means success. The command
needs no Pulumi secrets.`,
  examples: [],
  options: [],
  block: readChainBlock,
  ledgersOf: ({ networks: { fisco } }) => (fisco ? [{ name: String(fisco.groupId), options: {} }] : []),
  summaries: (stackRef, range) =>
    withHighestNode(stackRef, ({ rpc, height }) =>
      inParallel(concurrentRequests, numbersIn(range, height), async (number) => {
        const { hash, timestamp, transactions } = await rpc.block(number);
        return { number, hash, time: new Date(timestamp).toISOString(), transactions: transactions.length };
      }),
    ),
  blockOf: (stackRef, id) =>
    withHighestNode(stackRef, async (node) => {
      const receipt = await node.rpc.receipt(`0x${id}`);
      return receipt && describeChainBlock(node, receipt.block, (hash) => hash === id);
    }),
};
