import { EventEmitter } from "node:events";
import { Group, type GroupContext, type Status, timeoutMs } from "../fisco/group.js";
import type { Block, Ledger } from "../fisco/ledger.js";
import { isQuorum, sealersOf } from "../fisco/quorum.js";

const maxViewLead = 5;

/**
 * A 3.x group. The view changes only if a leader fails to propose, so an idle chain has a constant view and no timeout,
 * even without a quorum. A node starts with a timeout, which ends when a quorum agrees on a view.
 */
export class AirGroup extends Group {
  view = 0;
  timedOut = true;
  /** Number of timeouts since the last view change. */
  changeCycle = 0;
  /** Emits `block` with the number of each stored block, and the hash of each of its transactions. */
  readonly events = new EventEmitter();
  readonly #leaderPeriod: number;
  readonly #startedAt: number;
  /** Upstream's PBFT messages carry no genesis hash, so these include nodes of another genesis block. */
  readonly #heard = new Map<string, Status & { readonly at: number }>();
  #wasSealer: boolean;
  /** The height at which this node last changed the view in order to propose. */
  #changedAt = -1;
  /** A node that becomes a sealer keeps its initial timeout until the next view change. This is the view until then. */
  #promotedIn: number | undefined;

  constructor(ledger: Ledger, leaderPeriod: number, context: GroupContext) {
    super(ledger, context);
    this.#leaderPeriod = leaderPeriod;
    this.#startedAt = context.now();
    this.#wasSealer = this.index !== -1;
  }

  /** Index of the sealer whose turn is next. */
  get leaderIndex(): number {
    return this.#leaderOf(this.ledger.tip.number + 1, this.view);
  }

  override tick(): void {
    // The timer runs from the start until the first view change, and later only while transactions are pending.
    const starting = this.view === 0 && this.#promotedIn === undefined;
    const waitedMs = starting ? this.context.now() - this.#startedAt : this.stalledMs;
    if (this.timedOut && this.#mayRecover()) this.#enter(Math.max(this.#othersView(), this.view + 1));
    else if (this.index !== -1 && waitedMs > timeoutMs * (this.changeCycle + 1)) {
      [this.timedOut, this.#promotedIn] = [true, undefined];
      this.changeCycle++;
      this.context.log(
        "warning",
        `[CONSENSUS][PBFT]After onTimeout,view=${this.view},changeCycle=${this.changeCycle}`,
      );
    }
    super.tick();
  }

  /** Waits for a timeout and changes the view first, if the leader or part of the quorum is silent or has no view. */
  override seal(): void {
    if (this.waiting === 0 || this.proposer !== this.context.nodeId) return;
    const { members, tip } = this.ledger;
    const view = Math.max(this.view, this.#othersView());
    const voting = (id: string) => {
      const heard = this.#heard.get(id);
      if (id === this.context.nodeId) return this.view > 0;
      return heard !== undefined && heard.view > 0 && this.context.now() - heard.at <= timeoutMs;
    };
    const sealers = sealersOf(members);
    const present = sealers.filter((id) => this.#viewOf(id) !== undefined);
    const level = present.filter((id) => !this.#isTooFarAhead(this.#viewOf(id) ?? 0));
    if (level.length < present.length && !isQuorum(members, level)) return;
    const leader = sealers[this.#leaderOf(tip.number + 1, view)] ?? "";
    const connected = leader === this.context.nodeId || this.peers.has(leader);
    if (
      this.#changedAt !== tip.number &&
      ((connected && !voting(leader)) || !isQuorum(members, sealers.filter(voting)))
    ) {
      if (this.stalledMs <= timeoutMs) return;
      this.#changedAt = tip.number;
      this.#enter(view + 1);
    }
    super.seal();
  }

  protected onStatus(from: string, reported: Status): void {
    this.#heard.set(from, { ...reported, at: this.context.now() });
    if (this.index === -1) return;
    if (
      this.peers.has(from) &&
      this.#mayAdopt(reported.view) &&
      reported.view > (this.timedOut ? (this.#promotedIn ?? Number.POSITIVE_INFINITY) : this.view)
    )
      this.#enter(reported.view);
  }

  protected onBlock({ number, timestamp, transactions }: Block): void {
    const wasSealer = this.#wasSealer;
    const sealers = sealersOf(this.ledger.members);
    this.#wasSealer = this.index !== -1;
    this.events.emit("block", number);
    for (const { hash } of transactions) this.events.emit(hash);
    const synchronised = number < this.highest.number || timestamp < this.#startedAt;
    if (!this.#wasSealer || synchronised) return;
    if (!wasSealer) this.#promotedIn = this.timedOut ? this.#othersView() : undefined;
    else if (!this.timedOut) {
      const leader = sealers[this.#leaderOf(number, this.view)] ?? "";
      if (leader !== this.context.nodeId && !this.peers.has(leader)) this.#enter(this.view + 1);
    }
  }

  /** Sealers do not answer the view change request of a node that is behind them. */
  #mayRecover(): boolean {
    const { now, nodeId } = this.context;
    if (this.index === -1 || this.#promotedIn !== undefined) return false;
    if (this.stalledMs > timeoutMs || now() - this.#startedAt < timeoutMs) return false;
    const level = [...this.#heard].filter(
      ([, { at, number, view }]) =>
        now() - at <= timeoutMs && number <= this.ledger.tip.number && this.#mayAdopt(view),
    );
    return isQuorum(this.ledger.members, [nodeId, ...level.map(([id]) => id)]);
  }

  #othersView(): number {
    return Math.max(
      0,
      ...[...this.#heard.values()].map(({ view }) => view).filter((view) => this.#mayAdopt(view)),
    );
  }

  #mayAdopt(view: number): boolean {
    return view - this.view <= maxViewLead || !this.#isTooFarAhead(view);
  }

  /** A distant view needs more than the tolerated weight. Until then, its sealers do not count for a quorum. */
  #isTooFarAhead(view: number): boolean {
    const { members } = this.ledger;
    const rest = sealersOf(members).filter((id) => view - (this.#viewOf(id) ?? 0) > maxViewLead);
    return isQuorum(members, rest);
  }

  /** Returns undefined for a node that is not connected. */
  #viewOf(id: string): number | undefined {
    if (id === this.context.nodeId) return this.view;
    return this.peers.has(id) ? this.#heard.get(id)?.view : undefined;
  }

  #enter(view: number): void {
    [this.view, this.timedOut, this.changeCycle, this.#promotedIn] = [view, false, 0, undefined];
    this.context.log("info", `[CONSENSUS][PBFT]reachNewView,view=${view}`);
  }

  #leaderOf(number: number, view: number): number {
    return (view + Math.floor(number / this.#leaderPeriod)) % sealersOf(this.ledger.members).length;
  }
}
