import { z } from "zod";
import { Agreement, agreementMessages } from "./agreement.js";
import { type Block, block, type Ledger, seal, type Transaction, transaction } from "./ledger.js";
import { type Level, shortNodeId } from "./log.js";
import { isQuorum, sealersOf } from "./quorum.js";

const status = z.strictObject({
  type: z.literal("status"),
  genesis: z.string(),
  /** Settings that must match on all nodes. */
  alike: z.string(),
  number: z.int(),
  hash: z.string(),
  view: z.int(),
  /** Whether the sender is a sealer that reaches a quorum. */
  ready: z.boolean(),
});
export type Status = z.infer<typeof status>;

/** Messages between the nodes of a group. */
export const message = z.discriminatedUnion("type", [
  status,
  z.strictObject({ type: z.literal("transactions"), transactions: z.array(transaction) }),
  z.strictObject({ type: z.literal("blocks"), blocks: z.array(block) }),
  z.strictObject({ type: z.literal("want"), from: z.int().min(1) }),
  ...agreementMessages,
]);
export type Message = z.infer<typeof message>;

/** The node's identity, limits, transport, logger and clock, which are injected into a group. */
export interface GroupContext {
  readonly nodeId: string;
  /** Settings that must match on all nodes; see src/topology/fisco/plan/node.ts. */
  readonly alike: string;
  readonly maxTransactions: number;
  /** Minimum time between two blocks. */
  readonly sealMs: number;
  /** Sends a message, or drops it if the node is not connected. */
  send(to: string, message: Message): void;
  log(level: Level, text: string): void;
  /** Milliseconds since 1970. */
  now(): number;
}

/** The reason why a client's transaction is not admitted to the pool. */
export type Refusal = "known" | "nonce in pool" | "nonce in ledger" | "block limit";

/** Maximum number of blocks per batch to a lagging node. */
const syncBatchSize = 200;
/** A transaction's `blockLimit` may be at most this far above the height. */
const maxBlockLimit = 1000;
/** Upstream's default consensus timeout. A node that is silent for this long does not count towards a quorum. */
export const timeoutMs = 3000;

/**
 * The transaction pool, block synchronisation and consensus of a group, as far as 2.x and 3.x behave alike. Nodes send
 * their status only to registered nodes, so an unregistered or removed node is connected but receives no blocks.
 * The first sealer that reaches a quorum proposes. Subclasses derive the PBFT view that a client sees.
 */
export abstract class Group {
  protected readonly ledger: Ledger;
  protected readonly context: GroupContext;
  readonly #agreement: Agreement;
  readonly #peers = new Map<string, Status & { readonly at: number }>();
  /** Pending transactions by nonce, oldest first. */
  readonly #pool = new Map<string, { readonly content: Transaction; readonly at: number }>();
  #committedAt = Number.NEGATIVE_INFINITY;
  #wantedAt = Number.NEGATIVE_INFINITY;

  abstract readonly view: number;
  /** Called for each status of another node, including one with another genesis block. */
  protected abstract onStatus(from: string, reported: Status): void;
  /** Called after a block is stored. */
  protected abstract onBlock(stored: Block): void;

  constructor(ledger: Ledger, context: GroupContext) {
    this.ledger = ledger;
    this.context = context;
    this.#agreement = new Agreement(ledger, {
      ...context,
      nextBlock: () => this.#nextBlock(),
      // Pending transactions make some sealer finish this height, even if the proposer fails or all nodes restart.
      onSigned: (signed) => this.#admit(signed.transactions),
      onDecided: (decided) => this.#decided(decided),
    });
  }

  /** Number of pending transactions. */
  get waiting(): number {
    return this.#pool.size;
  }

  /** Milliseconds that the oldest pending transaction has waited since the last block. */
  protected get stalledMs(): number {
    const [oldest] = this.#pool.values();
    return oldest ? this.context.now() - Math.max(oldest.at, this.#committedAt) : 0;
  }

  /** The last status of each connected node that is registered or ahead of this one. */
  get peers(): ReadonlyMap<string, Status> {
    return this.#peers;
  }

  /** Number and hash of the highest block of this node and its peers. */
  get highest(): { readonly number: number; readonly hash: string } {
    const known = [...this.#peers.values()];
    return known.reduce((best, peer) => (peer.number > best.number ? peer : best), this.ledger.tip);
  }

  /** Position in the sealer list, or -1. */
  get index(): number {
    return sealersOf(this.ledger.members).indexOf(this.context.nodeId);
  }

  /** Whether this node is a sealer or an observer according to its own ledger. */
  get registered(): boolean {
    return this.ledger.members.has(this.context.nodeId);
  }

  /** Whether this node is a sealer that reaches a quorum. */
  protected get ready(): boolean {
    return this.index !== -1 && isQuorum(this.ledger.members, [this.context.nodeId, ...this.#responsive()]);
  }

  /** The sealer that proposes the next block, or undefined without a quorum. */
  protected get proposer(): string | undefined {
    const candidates = this.#responsive().filter((id) => {
      const peer = this.#peers.get(id);
      return peer?.ready && peer.number + 5 >= this.ledger.tip.number;
    });
    if (this.ready) candidates.push(this.context.nodeId);
    return sealersOf(this.ledger.members).find((id) => candidates.includes(id));
  }

  connected(id: string): void {
    if (this.registered && this.ledger.members.has(id)) this.context.send(id, this.#status());
  }

  disconnected(id: string): void {
    this.#peers.delete(id);
  }

  /** Admits a client's transaction and sends it to the sealers. */
  submit(content: Transaction): Refusal | undefined {
    const pending = this.#pool.get(content.nonce)?.content;
    if (pending) return pending.hash === content.hash ? "known" : "nonce in pool";
    if (this.ledger.hasNonce(content.nonce)) return "nonce in ledger";
    const ahead = content.blockLimit - this.ledger.tip.number;
    if (ahead < 1 || ahead > maxBlockLimit) return "block limit";
    this.#admit([content]);
    this.#send(sealersOf(this.ledger.members), { type: "transactions", transactions: [content] });
    return undefined;
  }

  receive(from: string, payload: Message): void {
    if (payload.type === "status") this.#receiveStatus(from, payload);
    else if (payload.type === "transactions") this.#admit(payload.transactions);
    else if (payload.type === "want") {
      if (this.ledger.members.has(from))
        this.context.send(from, {
          type: "blocks",
          blocks: [...this.ledger.from(payload.from, syncBatchSize)],
        });
    } else if (!this.#peers.has(from)) return;
    else if (payload.type === "blocks") this.#receiveBlocks(from, payload.blocks);
    else this.#agreement.receive(from, payload);
  }

  /** Broadcasts this node's status and repeats messages that may be lost. Call once per second. */
  tick(): void {
    if (!this.registered) return;
    this.broadcastStatus();
    this.#agreement.repeat();
    const overdue = [...this.#pool.values()].filter(({ at }) => this.context.now() - at >= 1000);
    const { proposer } = this;
    if (proposer !== undefined && overdue.length > 0)
      this.#send([proposer], { type: "transactions", transactions: overdue.map(({ content }) => content) });
  }

  /** Starts agreement on a block if transactions are pending and this node is the proposer. */
  seal(): void {
    if (this.#pool.size === 0 || this.context.now() - this.#committedAt < this.context.sealMs) return;
    if (this.proposer === this.context.nodeId) this.#agreement.start();
  }

  protected broadcastStatus(): void {
    this.#send(this.ledger.members.keys(), this.#status());
  }

  #nextBlock(): Block | undefined {
    const { nodeId, maxTransactions, log, now } = this.context;
    const pending = [...this.#pool.values()].slice(0, maxTransactions).map(({ content }) => content);
    if (pending.length === 0) return undefined;
    const next = seal(this.ledger.tip, nodeId, now(), pending);
    log(
      "info",
      `[CONSENSUS][SEALER]++++++++++++++++ Generating seal on,blkNum=${next.number},tx=${pending.length},` +
        `nodeIdx=${this.index},hash=${next.hash.slice(2, 10)}...`,
    );
    return next;
  }

  #decided(next: Block): void {
    // As upstream, a sealer learns of its own removal, because it takes part in that block. An observer does not.
    const before = sealersOf(this.ledger.members);
    this.#append([next]);
    this.#send(new Set([...before, ...this.ledger.members.keys()]), { type: "blocks", blocks: [next] });
    this.broadcastStatus();
  }

  #receiveStatus(from: string, reported: Status): void {
    const { genesis, members, tip } = this.ledger;
    const problem =
      reported.genesis !== genesis.hash
        ? `genesisHash=${reported.genesis},own=${genesis.hash}`
        : reported.alike !== this.context.alike
          ? `must-match settings ${reported.alike},own=${this.context.alike}`
          : undefined;
    const known = this.#peers.has(from);
    if (problem === undefined && (members.has(from) || reported.number > tip.number)) {
      this.#peers.set(from, { ...reported, at: this.context.now() });
      // A removed node may be the only one with the block that removed it.
      if (this.registered ? !known : reported.number < tip.number) this.context.send(from, this.#status());
      if (reported.number > tip.number) this.#want(from);
    } else this.#peers.delete(from);
    if (problem !== undefined)
      this.context.log(
        "error",
        `[SYNC] node does not belong to this group,nodeID=${shortNodeId(from)},${problem}`,
      );
    this.onStatus(from, reported);
  }

  #receiveBlocks(from: string, blocks: readonly Block[]): void {
    const fresh = blocks.filter(({ number }) => number > this.ledger.tip.number);
    if (!fresh[0] || !this.ledger.follows(fresh[0])) return;
    this.#append(fresh);
    this.broadcastStatus();
    this.#wantedAt = Number.NEGATIVE_INFINITY;
    if ((this.#peers.get(from)?.number ?? 0) > this.ledger.tip.number) this.#want(from);
  }

  #want(from: string): void {
    if (this.context.now() - this.#wantedAt < 1000) return;
    this.#wantedAt = this.context.now();
    this.context.send(from, { type: "want", from: this.ledger.tip.number + 1 });
  }

  #append(blocks: readonly Block[]): void {
    this.ledger.append(blocks);
    this.#agreement.advance();
    this.#committedAt = this.context.now();
    const { members, tip } = this.ledger;
    for (const [nonce, { content }] of this.#pool) if (!this.#valid(content)) this.#pool.delete(nonce);
    for (const [id, peer] of this.#peers)
      if (!members.has(id) && peer.number <= tip.number) this.#peers.delete(id);
    for (const next of blocks) {
      this.context.log(
        "info",
        `[CONSENSUS][PBFT]^^^^^^^^Report,num=${next.number},sealerIdx=${sealersOf(members).indexOf(next.sealer)},` +
          `hash=${next.hash.slice(2, 10)}...,next=${next.number + 1},tx=${next.transactions.length},nodeIdx=${this.index}`,
      );
      this.onBlock(next);
    }
  }

  #admit(transactions: readonly Transaction[]): void {
    for (const content of transactions)
      if (!this.#pool.has(content.nonce) && this.#valid(content))
        this.#pool.set(content.nonce, { content, at: this.context.now() });
  }

  #valid({ nonce, blockLimit }: Transaction): boolean {
    return !this.ledger.hasNonce(nonce) && blockLimit > this.ledger.tip.number;
  }

  #responsive(): string[] {
    return [...this.#peers].filter(([, { at }]) => this.context.now() - at <= timeoutMs).map(([id]) => id);
  }

  #send(ids: Iterable<string>, payload: Message): void {
    for (const id of ids) if (id !== this.context.nodeId) this.context.send(id, payload);
  }

  #status(): Status {
    const { genesis, tip } = this.ledger;
    const { view, ready, context } = this;
    return {
      type: "status",
      genesis: genesis.hash,
      alike: context.alike,
      number: tip.number,
      hash: tip.hash,
      view,
      ready,
    };
  }
}
