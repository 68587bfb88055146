import type { BlockSource, DescribedBlock, LedgerWindow, WindowRequest } from "../../protocols/ledger.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { onOneLine } from "../text/lines.js";

/** A window ends with the block that reaches one of these limits, so its cost does not depend on the ledger's size. */
const limits = { blocks: 100, transactions: 2000, ms: 5000 };

/** Reads blocks backwards. It holds one undecoded block at a time. @throws Error if the first cannot be read */
export async function readWindow(
  { last, known }: WindowRequest,
  { node, latest, read }: BlockSource,
): Promise<LedgerWindow> {
  const blocks: DescribedBlock[] = [];
  const end = Date.now() + limits.ms;
  let transactions = 0;
  for (let number = Math.min(last ?? latest, latest); number >= 0; number--) {
    // Matched by hash, because after a restore the same number may be another block.
    const cached = known.find(({ hash }) => hash === blocks.at(-1)?.previousHash);
    if (!cached && blocks.length > 0 && Date.now() >= end) break;
    try {
      const block = cached ?? (await read(number, { depth: "summary", count: limits.transactions }));
      if (block?.number !== number) throw new Error(`${node} does not deliver it`);
      blocks.push(block);
      transactions += block.transactions.length;
    } catch (error) {
      const problem = `block ${number} cannot be read: ${onOneLine(messageOf(error))}`;
      if (blocks.length === 0) throw new Error(problem);
      return { node, latest, blocks, problem };
    }
    if (blocks.length >= limits.blocks || transactions >= limits.transactions) break;
  }
  return { node, latest, blocks };
}
