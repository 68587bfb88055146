import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { inParallel } from "../../runtime/in-parallel.js";
import type { NodeRpc } from "../../topology/fisco/health/rpc.js";
import type { DescribedBlock, DescribedTransaction } from "../../topology/model/ledger.js";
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
  block: (place, number) =>
    withHighestNode(place, async (rpc, height) =>
      (number ?? 0) > height ? undefined : describe(rpc, number ?? height, () => true),
    ),
  blockIn: (place, _ledger, number) => fiscoLedgerReader.block(place, number, {}),
  blockOf: (place, id) =>
    withHighestNode(place, async (rpc) => {
      const receipt = await rpc.receipt(`0x${id}`);
      return receipt && describe(rpc, receipt.block, (hash) => hash === id);
    }),
};

async function withHighestNode(
  place: StackRef,
  read: (rpc: NodeRpc, height: number) => Promise<Omit<DescribedBlock, "ledger"> | undefined>,
): Promise<DescribedBlock | undefined> {
  const { plan, chain } = await loadChain(place);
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
    const block = await read(highest.rpc, highest.height).catch((error: unknown) =>
      Promise.reject(new UsageError(shortReason(error))),
    );
    return block && { ledger: String(chain.groupId), ...block };
  }, interactiveDialPolicy);
}

/** Receipts that are requested at the same time. */
const concurrentReceipts = 8;

/** Reads a block, with the receipts of the selected transactions. */
async function describe(rpc: NodeRpc, number: number, isSelected: (hash: string) => boolean) {
  const { transactions: hashes, timestamp, ...header } = await rpc.block(number);
  const transactions = await inParallel(
    concurrentReceipts,
    hashes.filter(isSelected),
    async (id): Promise<DescribedTransaction> => {
      const receipt = await rpc.receipt(`0x${id}`);
      if (!receipt) throw new Error(`the node has no receipt for transaction ${id}`);
      const { block: _, status, call = {}, ...result } = receipt;
      const summary = call.contractAddress ? `deploy ${call.contractAddress}` : `call ${call.to}`;
      return { id, status: String(status), summary, details: { ...call, ...result } };
    },
  );
  return { number, ...header, time: new Date(timestamp).toISOString(), transactions };
}
