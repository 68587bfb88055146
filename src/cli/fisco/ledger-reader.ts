import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { inParallel } from "../../runtime/in-parallel.js";
import type { NodeRpc } from "../../topology/fisco/health/rpc.js";
import { type DescribedBlock, type DescribedTransaction, numbersIn } from "../../topology/model/ledger.js";
import { UsageError } from "../cli-command.js";
import type { LedgerReader } from "../command-extension.js";
import type { StackRef } from "../operations/stack-ref.js";
import { listText } from "../output/output.js";
import { loadChain } from "./load-chain.js";
import { nodesOf } from "./verify.js";

/** `block` and `tx` for a FISCO BCOS chain. */
export const fiscoLedgerReader: LedgerReader<object> = {
  key: "fisco",
  title: "FISCO BCOS",
  help: `
Reads from the responding node with the highest block. The status is that of the receipt: 0 means success. The command
needs no Pulumi secrets.`,
  examples: [],
  options: [],
  block: (stackRef, number) =>
    withHighestNode(stackRef, async (node) =>
      (number ?? 0) > node.height ? undefined : describe(node, number ?? node.height, () => true),
    ),
  ledgersOf: ({ networks: { fisco } }) => (fisco ? [{ name: String(fisco.groupId), options: {} }] : []),
  summaries: (stackRef, range) =>
    withHighestNode(stackRef, ({ rpc, height }) =>
      inParallel(concurrentRequests, numbersIn(range, height), async (number) => {
        const { hash, timestamp, transactions } = await rpc.block(number);
        return { number, hash, time: new Date(timestamp).toISOString(), transactions: transactions.length };
      }),
    ),
  blockIn: (stackRef, _ledger, number) => fiscoLedgerReader.block(stackRef, number, {}),
  blockOf: (stackRef, id) =>
    withHighestNode(stackRef, async (node) => {
      const receipt = await node.rpc.receipt(`0x${id}`);
      return receipt && describe(node, receipt.block, (hash) => hash === id);
    }),
};

/** A node that responds, with the number of its last block. */
interface LedgerNode {
  readonly ledger: string;
  readonly rpc: NodeRpc;
  readonly height: number;
}

async function withHighestNode<T>(stackRef: StackRef, read: (node: LedgerNode) => Promise<T>): Promise<T> {
  const { plan, chain } = await loadChain(stackRef);
  return withRuntime(async (runtime) => {
    const problems: string[] = [];
    const states = nodesOf(plan, chain.nodes, runtime).map(async (node) => {
      try {
        const rpc = await node.rpc();
        return [{ rpc, height: (await rpc.state()).height }];
      } catch (error) {
        problems.push(`${node.name}: ${shortReason(error)}`);
        return [];
      }
    });
    const [highest] = (await Promise.all(states)).flat().sort((a, b) => b.height - a.height);
    if (!highest) throw new UsageError(listText("no node responds:", problems));
    return read({ ledger: String(chain.groupId), ...highest }).catch((error: unknown) =>
      Promise.reject(new UsageError(shortReason(error))),
    );
  }, interactiveDialPolicy);
}

/** Blocks or receipts that are requested at the same time. */
const concurrentRequests = 8;

/** Reads a block, with the receipts of the selected transactions. */
async function describe(
  { ledger, rpc }: LedgerNode,
  number: number,
  isSelected: (hash: string) => boolean,
): Promise<DescribedBlock> {
  const { transactions: hashes, timestamp, ...header } = await rpc.block(number);
  const transactions = await inParallel(
    concurrentRequests,
    hashes.filter(isSelected),
    async (id): Promise<DescribedTransaction> => {
      const receipt = await rpc.receipt(`0x${id}`);
      if (!receipt) throw new Error(`the node has no receipt for transaction ${id}`);
      const { block: _, status, call = {}, ...result } = receipt;
      const summary = call.contractAddress ? `deploy ${call.contractAddress}` : `call ${call.to}`;
      return { id, status: String(status), summary, details: { ...call, ...result } };
    },
  );
  return { ledger, number, ...header, time: new Date(timestamp).toISOString(), transactions };
}
