import { z } from "zod";
import { shortNodeId } from "./genesis.js";
import { type Block, block, hashOf, type Ledger, seal, type Transaction, transaction } from "./ledger.js";
import { proposer, quorumSize } from "./quorum.js";

/** Messages between the nodes of a group. */
export const message = z.discriminatedUnion("type", [
  z.strictObject({
    type: z.literal("status"),
    genesis: z.string(),
    /** Settings that must match on all nodes. */
    alike: z.string(),
    number: z.int(),
    hash: z.string(),
    view: z.int(),
  }),
  z.strictObject({ type: z.literal("transaction"), transaction }),
  z.strictObject({ type: z.literal("prepare"), block }),
  z.strictObject({ type: z.literal("sign"), hash: z.string() }),
  z.strictObject({ type: z.literal("commit"), block }),
  z.strictObject({ type: z.literal("want"), from: z.int().min(1) }),
]);
export type Message = z.infer<typeof message>;

/** The node's identity, transport, logger and clock, which are injected into a group. */
export interface GroupContext {
  readonly nodeId: string;
  /** Settings that must match on all nodes; see src/topology/fisco/node.ts. */
  readonly alike: string;
  send(to: string, message: Message): void;
  log(level: "info" | "warning" | "error", text: string): void;
  /** Milliseconds since 1970. */
  now(): number;
}

/** The last reported status of a connected node. */
interface Peer {
  readonly number: number;
  readonly hash: string;
  readonly view: number;
}

/** Maximum number of blocks per batch to a lagging node. */
const syncBatchSize = 50;

/**
 * A simplified model of a group's transaction pool, consensus and synchronisation. With a quorum, the first sealer
 * increments the view every second, or proposes a block if transactions are pending; the block commits once a quorum
 * has signed it. The observable behaviour matches upstream: an idle healthy chain has a constant height and an
 * increasing view, and without a quorum both are constant.
 */
export class Group {
  readonly #ledger: Ledger;
  readonly #context: GroupContext;
  readonly #connected = new Set<string>();
  readonly #peers = new Map<string, Peer>();
  readonly #pool = new Map<string, Transaction>();
  /** The block that this node has signed but not committed. The node proposes it again before any new block. */
  #signed: Block | undefined;
  #proposal: { readonly block: Block; readonly signers: Set<string>; readonly since: number } | undefined;
  #view = 1;

  constructor(ledger: Ledger, context: GroupContext) {
    this.#ledger = ledger;
    this.#context = context;
  }

  get view(): number {
    return this.#view;
  }

  get waiting(): number {
    return this.#pool.size;
  }

  /** Nodes of the same group that are connected, by id. */
  get peers(): ReadonlyMap<string, Peer> {
    return this.#peers;
  }

  /** Connected sealers, including this node. */
  get liveSealers(): readonly string[] {
    const observed = this.#seen();
    return this.#ledger.genesis.sealers.filter((id) => observed.has(id));
  }

  connected(id: string): void {
    this.#connected.add(id);
    this.#context.send(id, this.#status());
    for (const waiting of this.#pool.values())
      this.#context.send(id, { type: "transaction", transaction: waiting });
  }

  disconnected(id: string): void {
    this.#connected.delete(id);
    this.#peers.delete(id);
  }

  /** Accepts a client transaction and broadcasts it. Returns its hash. */
  submit(content: Transaction): string {
    if (this.#admit(content)) this.#broadcast({ type: "transaction", transaction: content });
    return hashOf(content);
  }

  receive(from: string, payload: Message): void {
    if (payload.type === "status") this.#onStatus(from, payload);
    if (payload.type === "status" || !this.#peers.has(from)) return;
    if (payload.type === "transaction") this.#admit(payload.transaction);
    if (payload.type === "prepare") this.#onPrepare(from, payload.block);
    if (payload.type === "sign") this.#onSign(from, payload.hash);
    if (payload.type === "commit") this.#onCommit(from, payload.block);
    if (payload.type === "want")
      for (const old of this.#ledger.from(payload.from, syncBatchSize))
        this.#context.send(from, { type: "commit", block: old });
  }

  /** Broadcasts this node's status, and increments the view if the chain is idle. Call once per second. */
  tick(): void {
    this.#broadcast(this.#status());
    const { sealers } = this.#ledger.genesis;
    const first = proposer(sealers, this.#seen());
    if (first === undefined) {
      this.#proposal = undefined;
      this.#context.log(
        "warning",
        `[g:${this.#groupId}][CONSENSUS][PBFT]ViewChangeWarning: not enough sealers,` +
          `live=${this.liveSealers.length},needed=${quorumSize(sealers.length)},view=${this.#view}`,
      );
    } else if (first === this.#context.nodeId && !this.seal() && !this.#proposal) {
      this.#raiseView(this.#view + 1);
      this.#broadcast(this.#status());
    }
  }

  /** Proposes a block if this node is the proposer and transactions are pending. Returns whether it did. */
  seal(): boolean {
    const { timeoutSeconds, maxTransactions, sealers } = this.#ledger.genesis;
    if (proposer(sealers, this.#seen()) !== this.#context.nodeId) return false;
    if (this.#proposal && this.#context.now() - this.#proposal.since < timeoutSeconds * 1000) return false;
    this.#proposal = undefined;
    if (this.#signed && !this.#ledger.follows(this.#signed)) this.#signed = undefined;
    const waiting = [...this.#pool.values()].slice(0, maxTransactions);
    if (!this.#signed && waiting.length === 0) return false;
    this.#propose(this.#signed ?? this.#sealed(waiting));
    return true;
  }

  #sealed(waiting: readonly Transaction[]): Block {
    const { tip } = this.#ledger;
    return seal(tip, this.#context.nodeId, this.#context.now(), waiting);
  }

  #propose(next: Block): void {
    this.#proposal = { block: next, signers: new Set([this.#context.nodeId]), since: this.#context.now() };
    this.#signed = next;
    this.#context.log(
      "info",
      `[g:${this.#groupId}][CONSENSUS][SEALER]++++++++++++++++ Generating seal on,blkNum=${next.number},` +
        `tx=${next.transactions.length},nodeIdx=${this.#index},hash=${next.hash.slice(2, 10)}...`,
    );
    this.#broadcast({ type: "prepare", block: next });
    this.#commitWhenSigned();
  }

  #onStatus(from: string, payload: Extract<Message, { type: "status" }>): void {
    const { genesis } = this.#ledger;
    const problem =
      payload.genesis !== genesis.hash
        ? `genesisHash=${payload.genesis},own=${genesis.hash}`
        : payload.alike !== this.#context.alike
          ? `must-match settings ${payload.alike},own=${this.#context.alike}`
          : undefined;
    if (problem !== undefined) {
      this.#context.log(
        "error",
        `[g:${this.#groupId}][SYNC] node does not belong to this group,nodeID=${shortNodeId(from)},${problem}`,
      );
      this.#peers.delete(from);
      return;
    }
    const known = this.#peers.has(from);
    this.#peers.set(from, { number: payload.number, hash: payload.hash, view: payload.view });
    // Reply with this node's status, because a new peer ignores other messages until it has verified the genesis hash.
    if (!known) this.#context.send(from, this.#status());
    if (payload.view > this.#view) this.#raiseView(payload.view);
    if (payload.number > this.#ledger.tip.number)
      this.#context.send(from, { type: "want", from: this.#ledger.tip.number + 1 });
  }

  #raiseView(view: number): void {
    const [before, index] = [this.#view, this.#index];
    this.#view = view;
    if (index === -1) return;
    const { number, hash } = this.#ledger.tip;
    const group = `[g:${this.#groupId}][CONSENSUS]`;
    const { sealers } = this.#ledger.genesis;
    if ((number + before) % sealers.length === index)
      this.#context.log(
        "info",
        `${group}[SEALER]++++++++++++++++ Generating seal on,blkNum=${number + 1},tx=0,nodeIdx=${index},hash=${hash.slice(2, 10)}...`,
      );
    else
      this.#context.log(
        "info",
        `${group}addRawPrepare,height=${number + 1},reqIdx=${(number + before) % sealers.length},hash=${hash.slice(2, 10)}...,time=0`,
      );
    this.#context.log(
      "info",
      `${group}[PBFT]checkTimeout Succ,view=${before},toView=${view},nodeIdx=${index},changeCycle=1,myNode=${shortNodeId(this.#context.nodeId)},timecost=0`,
    );
    this.#context.log(
      "info",
      `${group}[PBFT]checkAndChangeView: Reach consensus,org_view=${before},cur_changeCycle=1,curView=${before},view=${view}`,
    );
  }

  #onPrepare(from: string, next: Block): void {
    if (!this.#ledger.follows(next) || proposer(this.#ledger.genesis.sealers, this.#seen()) !== from) return;
    if (this.#index === -1) return;
    this.#signed = next;
    this.#context.send(from, { type: "sign", hash: next.hash });
  }

  #onSign(from: string, hash: string): void {
    if (this.#proposal?.block.hash !== hash || !this.#ledger.genesis.sealers.includes(from)) return;
    this.#proposal.signers.add(from);
    this.#commitWhenSigned();
  }

  #commitWhenSigned(): void {
    const proposal = this.#proposal;
    if (!proposal || proposal.signers.size < quorumSize(this.#ledger.genesis.sealers.length)) return;
    this.#proposal = undefined;
    this.#append(proposal.block);
    this.#broadcast({ type: "commit", block: proposal.block });
  }

  #onCommit(from: string, next: Block): void {
    if (this.#ledger.follows(next)) this.#append(next);
    else if (next.number > this.#ledger.tip.number + 1)
      this.#context.send(from, { type: "want", from: this.#ledger.tip.number + 1 });
  }

  #append(next: Block): void {
    this.#ledger.append(next);
    this.#signed = undefined;
    for (const content of next.transactions) this.#pool.delete(hashOf(content));
    this.#context.log(
      "info",
      `[g:${this.#groupId}][CONSENSUS][PBFT]^^^^^^^^Report,num=${next.number},sealerIdx=${this.#ledger.genesis.sealers.indexOf(next.sealer)},` +
        `hash=${next.hash.slice(2, 10)}...,next=${next.number + 1},tx=${next.transactions.length},nodeIdx=${this.#index}`,
    );
  }

  #admit(content: Transaction): boolean {
    const hash = hashOf(content);
    if (this.#pool.has(hash) || this.#ledger.receipt(hash)) return false;
    this.#pool.set(hash, content);
    return true;
  }

  #broadcast(payload: Message): void {
    for (const id of this.#connected) this.#context.send(id, payload);
  }

  #status(): Message {
    const { number, hash } = this.#ledger.tip;
    return {
      type: "status",
      genesis: this.#ledger.genesis.hash,
      alike: this.#context.alike,
      number,
      hash,
      view: this.#view,
    };
  }

  #seen(): ReadonlySet<string> {
    return new Set([this.#context.nodeId, ...this.#peers.keys()]);
  }

  get #groupId(): number {
    return this.#ledger.genesis.groupId;
  }

  get #index(): number {
    return this.#ledger.genesis.sealers.indexOf(this.#context.nodeId);
  }
}
