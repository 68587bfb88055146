import type { NodeRpc } from "../../protocols/fisco/rpc.js";
import {
  clipped,
  type DescribedBlock,
  type DescribedTransaction,
  type Selection,
} from "../../protocols/ledger.js";
import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { UsageError } from "../errors.js";
import type { StackRef } from "../stack/stack-ref.js";
import { listText } from "../text/lines.js";
import { loadChain, nodesOf } from "./load-chain.js";

/** A node that responds, with the number of its last block. */
interface LedgerNode {
  readonly name: string;
  readonly ledger: string;
  readonly rpc: NodeRpc;
  readonly height: number;
}

export async function withHighestNode<T>(
  stackRef: StackRef,
  read: (node: LedgerNode) => Promise<T>,
): Promise<T> {
  const { plan, chain } = await loadChain(stackRef);
  return withRuntime(async (runtime) => {
    const problems: string[] = [];
    const states = nodesOf(plan, chain.nodes, runtime).map(async (node) => {
      try {
        const rpc = await node.rpc();
        return [{ name: node.name, rpc, height: (await rpc.state()).height }];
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

/** Receipts that are requested at the same time. */
const concurrentRequests = 8;

/** Reads a block, with the receipts of the selected transactions. */
export async function describeChainBlock(
  { ledger, rpc }: LedgerNode,
  number: number,
  { id: only, from = 0, count = Infinity, depth }: Selection,
): Promise<DescribedBlock> {
  const { transactions: hashes, timestamp, ...header } = await rpc.block(number);
  const time = new Date(timestamp).toJSON() ?? undefined;
  const transactions = await inParallel(
    concurrentRequests,
    [...hashes.entries()].filter(([, id]) => id === (only ?? id)).slice(from, from + count),
    async ([index, id]): Promise<DescribedTransaction> => {
      const receipt = await rpc.receipt(`0x${id}`);
      if (!receipt) throw new Error(`the node has no receipt for transaction ${id}`);
      const { block: _, status, call = {}, ...result } = receipt;
      const summary = call.contractAddress ? `deploy ${call.contractAddress}` : `call ${call.to}`;
      return {
        index,
        id,
        status: String(status),
        isValid: status === 0,
        summary: clipped(summary, 100),
        time,
        sender: clipped(call.from ?? "", 64),
        details: depth === "details" ? { ...call, ...result } : {},
      };
    },
  );
  return { ledger, number, ...header, time, transactionCount: hashes.length, transactions };
}

/** Reads a block from the node with the highest one. @param number default: the latest */
export function readChainBlock(stackRef: StackRef, number: number | undefined, selection: Selection) {
  return withHighestNode(stackRef, async (node) =>
    (number ?? 0) > node.height ? undefined : describeChainBlock(node, number ?? node.height, selection),
  );
}
