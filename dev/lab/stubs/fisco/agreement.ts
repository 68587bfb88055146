import { join } from "node:path";
import { z } from "zod";
import { Journal } from "./journal.js";
import { type Block, block, type Ledger } from "./ledger.js";
import { isQuorum, sealersOf } from "./quorum.js";

/** A counter of 16 digits followed by the proposer's id, so that ballots are unique and compare as strings. */
const ballot = z.string();
/** The highest ballot that a sealer has seen for a height, and the last block that it signed there. */
const vote = z.object({ number: z.int(), ballot, signed: z.object({ ballot, block }).optional() });
type Vote = z.infer<typeof vote>;

export const agreementMessages = [
  z.strictObject({ type: z.literal("prepare"), number: z.int(), ballot }),
  z.strictObject({ type: z.literal("propose"), number: z.int(), ballot, block }),
  z.strictObject({ type: z.literal("promise"), ...vote.shape }),
  z.strictObject({ type: z.literal("sign"), number: z.int(), ballot }),
] as const;
type Message = z.infer<(typeof agreementMessages)[number]>;
type Request = Extract<Message, { type: "prepare" | "propose" }>;

/** What an agreement needs from its node. */
interface AgreementContext {
  readonly nodeId: string;
  send(to: string, message: Message): void;
  now(): number;
  /** Seals the pending transactions. Returns undefined if there are none. */
  nextBlock(): Block | undefined;
  /** Called when this node has signed a block. */
  onSigned(signed: Block): void;
  /** Called when a quorum has signed this node's proposal. */
  onDecided(decided: Block): void;
}

/**
 * Agreement on the next block: one instance of Paxos per height, with PBFT's weighted quorum. Votes are on disk before
 * they are sent, so no sequence of crashes and partitions yields two blocks of one height. Nodes trust each other.
 */
export class Agreement {
  readonly #ledger: Ledger;
  readonly #context: AgreementContext;
  readonly #journal: Journal;
  #vote: Vote;
  #highest = "";
  #round: { readonly request: Request; readonly answers: Map<string, Vote["signed"]> } | undefined;

  constructor(ledger: Ledger, context: AgreementContext) {
    this.#ledger = ledger;
    this.#context = context;
    this.#journal = new Journal(join(ledger.folder, "votes"));
    const number = ledger.tip.number + 1;
    const stored = z.array(vote).parse(this.#journal.recover());
    this.#vote = stored.findLast((one) => one.number === number) ?? { number, ballot: "" };
    if (this.#vote.signed) context.onSigned(this.#vote.signed.block);
  }

  /** Starts a round with a new ballot, unless one is in progress. */
  start(): void {
    if (this.#round) return;
    const seen = [this.#highest, this.#vote.ballot].map((known) => Number(known.slice(0, 16)) + 1);
    // The clock keeps the ballots of a node that lost its data above its earlier ones.
    const counter = String(Math.max(this.#context.now(), ...seen)).padStart(16, "0");
    this.#request({ type: "prepare", number: this.#vote.number, ballot: counter + this.#context.nodeId });
  }

  /** Repeats the current request to the sealers that have not answered. */
  repeat(): void {
    const round = this.#round;
    if (!round) return;
    for (const id of sealersOf(this.#ledger.members))
      if (id !== this.#context.nodeId && !round.answers.has(id)) this.#context.send(id, round.request);
  }

  /** Moves to the next height. Call after the ledger has stored a block. */
  advance(): void {
    this.#round = undefined;
    if (this.#vote.ballot !== "") this.#journal.clear();
    this.#vote = { number: this.#ledger.tip.number + 1, ballot: "" };
  }

  receive(from: string, message: Message): void {
    if (message.number !== this.#vote.number) return;
    if (message.type === "promise" || message.type === "sign") return void this.#count(from, message);
    const answer = this.#answer(message);
    if (from === this.#context.nodeId) this.#count(from, answer);
    else this.#context.send(from, answer);
  }

  #request(request: Request): void {
    this.#round = { request, answers: new Map() };
    this.repeat();
    this.receive(this.#context.nodeId, request);
  }

  #answer(request: Request): Exclude<Message, Request> {
    const { number, ballot: asked } = request;
    if (request.type === "propose" && asked >= this.#vote.ballot) {
      this.#store({ number, ballot: asked, signed: { ballot: asked, block: request.block } });
      this.#context.onSigned(request.block);
      return { type: "sign", number, ballot: asked };
    }
    if (asked > this.#vote.ballot) this.#store({ ...this.#vote, ballot: asked });
    return { type: "promise", ...this.#vote };
  }

  #store(next: Vote): void {
    this.#journal.append([next]);
    this.#vote = next;
  }

  #count(from: string, answer: Exclude<Message, Request>): void {
    if (!this.#round) return;
    const { request, answers } = this.#round;
    if (answer.ballot > request.ballot) {
      this.#highest = answer.ballot;
      this.#round = undefined;
    }
    if (answer.ballot !== request.ballot || (answer.type === "sign") !== (request.type === "propose")) return;
    answers.set(from, answer.type === "promise" ? answer.signed : undefined);
    if (!isQuorum(this.#ledger.members, answers.keys())) return;
    this.#round = undefined;
    if (request.type === "propose") return void this.#context.onDecided(request.block);
    // A signed block may already be committed on another node, so the one with the highest ballot is proposed again.
    const [latest] = [...answers.values()]
      .flatMap((signed) => signed ?? [])
      .sort((one, other) => (one.ballot < other.ballot ? 1 : -1));
    const next = latest?.block ?? this.#context.nextBlock();
    if (next) this.#request({ ...request, type: "propose", block: next });
  }
}
