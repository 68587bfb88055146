import { describeChainBlock, readChainBlock, withHighestNode } from "../../operations/fisco/blocks.js";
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
  senders: "account",
  block: readChainBlock,
  ledgersOf: ({ networks: { fisco } }) => (fisco ? [{ name: String(fisco.groupId), options: {} }] : []),
  withBlocks: (stackRef, _options, work) =>
    withHighestNode(stackRef, (node) =>
      work({
        node: node.name,
        latest: node.height,
        read: async (number, selection) =>
          number > node.height ? undefined : describeChainBlock(node, number, selection),
      }),
    ),
  configuration: (stackRef) =>
    withHighestNode(stackRef, async ({ name, rpc }) => {
      const { sealers, observers } = await rpc.state();
      const members = [
        ...Object.entries(sealers).map(([node, weight]) => ({ role: "sealer", weight, node })),
        ...observers.map((node) => ({ role: "observer", weight: 0, node })),
      ];
      return { readFrom: name, members };
    }),
  blockOf: (stackRef, id) =>
    withHighestNode(stackRef, async (node) => {
      const receipt = await node.rpc.receipt(`0x${id}`);
      return receipt && describeChainBlock(node, receipt.block, { depth: "details", id, count: 1 });
    }),
};
