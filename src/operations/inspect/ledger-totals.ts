/** Counts a whole ledger from block 0, in bounded memory and without a database. */

import type { BlockSource, DescribedBlock, LedgerTotals } from "../../protocols/ledger.js";
import { inParallel } from "../../runtime/in-parallel.js";

const limits = {
  /** Any client can name another sender in an invalid transaction, and accounts cost nothing. */
  senders: 1000,
  /** The newest blocks with an invalid transaction whose numbers are kept. */
  invalidBlocks: 100_000,
  /** Blocks that are read at the same time. */
  concurrentReads: 4,
};

/** The counts of a ledger's first blocks. */
export class LedgerCount {
  #last: Pick<DescribedBlock, "number" | "hash"> | undefined;
  #node = "";
  #latest = 0;
  #all = { transactions: 0, invalid: 0, withoutSender: 0 };
  readonly #senders = new Map<string, number>();
  /** Ascending, and complete from `from` on. */
  #invalid = { from: 0, blocks: [] as number[] };

  get #blocks(): number {
    return (this.#last?.number ?? -1) + 1;
  }

  get totals(): LedgerTotals {
    const senders = [...this.#senders].sort(([, a], [, b]) => b - a);
    return { blocks: this.#blocks, height: Math.max(this.#blocks, this.#latest + 1), ...this.#all, senders };
  }

  /** Returns the newest block before this one that may have an invalid transaction, or undefined if none has. */
  invalidBefore(number: number): number | undefined {
    const { from, blocks } = this.#invalid;
    const found =
      number > this.#blocks
        ? number - 1
        : (blocks.findLast((one) => one < number) ?? Math.min(from, number) - 1);
    return found < 0 ? undefined : found;
  }

  /**
   * Counts further blocks of a node. After a restore, which starts another history, it begins again.
   * @returns whether it has reached the node's latest block before `signal` ended it
   * @throws Error if a block cannot be read
   */
  async advance({ node, latest, read }: BlockSource, signal: AbortSignal): Promise<boolean> {
    // Another node may just be behind.
    if (node !== this.#node && latest < this.#blocks - 1) return true;
    if (
      this.#last &&
      (await read(this.#last.number, { depth: "summary", count: 0 }))?.hash !== this.#last.hash
    )
      this.#reset();
    this.#node = node;
    this.#latest = latest;
    while (this.#blocks <= latest && !signal.aborted) {
      const length = Math.min(limits.concurrentReads, latest + 1 - this.#blocks);
      const numbers = Array.from({ length }, (_, offset) => this.#blocks + offset);
      for (const block of await inParallel(length, numbers, (number) => read(number, { depth: "summary" }))) {
        if (block?.number !== this.#blocks) throw new Error(`${node} does not deliver block ${this.#blocks}`);
        this.#add(block);
      }
    }
    return this.#blocks > latest;
  }

  #reset(): void {
    this.#last = undefined;
    this.#all = { transactions: 0, invalid: 0, withoutSender: 0 };
    this.#senders.clear();
    this.#invalid = { from: 0, blocks: [] };
  }

  #add({ number, hash, transactions }: DescribedBlock): void {
    this.#last = { number, hash };
    for (const { sender, isValid } of transactions) {
      this.#all.transactions += 1;
      if (!isValid) this.#all.invalid += 1;
      if (!sender) this.#all.withoutSender += 1;
      else if (this.#senders.has(sender) || this.#senders.size < limits.senders)
        this.#senders.set(sender, (this.#senders.get(sender) ?? 0) + 1);
    }
    if (transactions.every(({ isValid }) => isValid)) return;
    const { blocks } = this.#invalid;
    if (blocks.push(number) > limits.invalidBlocks) this.#invalid.from = (blocks.shift() ?? 0) + 1;
  }
}
