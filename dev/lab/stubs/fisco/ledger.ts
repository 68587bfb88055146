import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import { Journal } from "./journal.js";
import type { Members } from "./quorum.js";

/** A decoded transaction. Only the node that receives it from a client verifies its signature. */
export const transaction = z.object({
  hash: z.string(),
  from: z.string(),
  nonce: z.string(),
  /** The transaction expires when the chain reaches this height. */
  blockLimit: z.number(),
  /** Empty if the transaction deploys a contract. */
  to: z.string(),
  data: z.string(),
});
export type Transaction = z.infer<typeof transaction>;

/** A block with its transactions. */
export const block = z.strictObject({
  number: z.int().min(1),
  parent: z.string(),
  sealer: z.string(),
  timestamp: z.number(),
  transactions: z.array(transaction),
  hash: z.string(),
});
export type Block = z.infer<typeof block>;

/** The identity of block 0. */
export interface GenesisBlock {
  /** The immutable settings. A node stores them at its first start and checks them later. */
  readonly mark: string;
  readonly hash: string;
}

/** The state that results from a chain's transactions. It is rebuilt from the blocks at every start. */
export interface State<Outcome> {
  /** The nodes that agree on the next block. */
  readonly members: Members;
  execute(content: Transaction): Outcome;
}

/** A committed transaction, its position and its result. */
export interface Receipt<Outcome> {
  readonly transaction: Transaction;
  readonly block: Block;
  readonly index: number;
  readonly outcome: Outcome;
}

/** Seals transactions into a block on top of `parent`. */
export function seal(
  parent: { readonly number: number; readonly hash: string },
  sealer: string,
  timestamp: number,
  transactions: readonly Transaction[],
): Block {
  const content = {
    number: parent.number + 1,
    parent: parent.hash,
    sealer,
    timestamp,
    transactions: [...transactions],
  };
  const hashes = transactions.map(({ hash }) => hash);
  return { ...content, hash: `0x${sha256(JSON.stringify({ ...content, transactions: hashes }))}` };
}

/** A group's blocks, stored in a directory, and the state derived from them. */
export class Ledger<Outcome = unknown> {
  readonly folder: string;
  readonly genesis: GenesisBlock;
  readonly #state: State<Outcome>;
  readonly #journal: Journal;
  readonly #blocks: Block[] = [];
  readonly #nonces = new Set<string>();
  readonly #receipts = new Map<string, Receipt<Outcome>>();

  /**
   * Opens or creates the ledger directory.
   * @throws Error if the genesis changed since the first start, or the blocks are not consecutive
   */
  constructor(folder: string, genesis: GenesisBlock, state: State<Outcome>) {
    this.folder = folder;
    this.genesis = genesis;
    this.#state = state;
    mkdirSync(folder, { recursive: true });
    this.#journal = new Journal(join(folder, "blocks"));
    const [mark, ...blocks] = this.#journal.recover();
    if (mark === undefined) this.#journal.append([genesis.mark]);
    else if (mark !== genesis.mark)
      throw new Error(
        `The Genesis Data is inconsistent with the initial Genesis Data\n  first start: ${mark}\n  now:         ${genesis.mark}`,
      );
    for (const stored of blocks) this.#take(block.parse(stored));
  }

  /** Number and hash of the newest block. */
  get tip(): { readonly number: number; readonly hash: string } {
    return this.#blocks.at(-1) ?? { number: 0, hash: this.genesis.hash };
  }

  get members(): Members {
    return this.#state.members;
  }

  get receipts(): ReadonlyMap<string, Receipt<Outcome>> {
    return this.#receipts;
  }

  /** Checks whether a block extends the newest one. */
  follows(next: Block): boolean {
    return next.number === this.tip.number + 1 && next.parent === this.tip.hash;
  }

  /** Appends blocks durably. @throws Error if one does not extend its predecessor */
  append(blocks: readonly Block[]): void {
    for (const next of blocks) this.#take(next);
    this.#journal.append(blocks);
  }

  /** Returns up to `most` blocks, starting at `number`. */
  from(number: number, most: number): readonly Block[] {
    return this.#blocks.slice(number - 1, number - 1 + most);
  }

  /** Returns the hash of a block, or undefined if it does not exist. */
  hashAt(number: number): string | undefined {
    return number === 0 ? this.genesis.hash : this.#blocks[number - 1]?.hash;
  }

  /** Returns a block with the hashes of its transactions, or undefined if it does not exist. */
  summaryAt(number: number) {
    const hash = this.hashAt(number);
    const { parent, timestamp = 0, transactions = [] } = this.#blocks[number - 1] ?? {};
    return hash === undefined
      ? undefined
      : { hash, parent, timestamp, transactions: transactions.map((one) => one.hash) };
  }

  hasNonce(nonce: string): boolean {
    return this.#nonces.has(nonce);
  }

  #take(next: Block): void {
    if (!this.follows(next)) throw new Error(`block ${next.number} does not follow block ${this.tip.number}`);
    this.#blocks.push(next);
    for (const [index, content] of next.transactions.entries()) {
      this.#nonces.add(content.nonce);
      const outcome = this.#state.execute(content);
      this.#receipts.set(content.hash, { transaction: content, block: next, index, outcome });
    }
  }
}
