import { Group, type Status } from "./group.js";
import { shortNodeId } from "./log.js";
import { quorumSize, sealersOf } from "./quorum.js";

/**
 * A 2.x group. Upstream omits empty blocks by a view change, so an idle healthy chain has a constant height and a view
 * that increases every second. Without a quorum both are constant.
 */
export class RotatingGroup extends Group {
  view = 1;

  /** Connected sealers, including this node. */
  get liveSealers(): readonly string[] {
    return sealersOf(this.ledger.members).filter((id) => id === this.context.nodeId || this.peers.has(id));
  }

  override tick(): void {
    const { proposer } = this;
    if (proposer === this.context.nodeId && this.waiting === 0) this.#raiseView(this.view + 1);
    if (proposer === undefined && this.index !== -1)
      this.context.log(
        "warning",
        `[CONSENSUS][PBFT]ViewChangeWarning: not enough sealers,live=${this.liveSealers.length},` +
          `needed=${quorumSize(sealersOf(this.ledger.members).length)},view=${this.view}`,
      );
    super.tick();
  }

  protected onStatus(from: string, { view }: Status): void {
    if (this.peers.has(from) && view > this.view) this.#raiseView(view);
  }

  protected onBlock(): void {}

  /** Observers take no part in consensus, so their view is constant. */
  #raiseView(view: number): void {
    const { view: before, index, context } = this;
    if (index === -1) return;
    this.view = view;
    const { number, hash } = this.ledger.tip;
    const leader = (number + before) % sealersOf(this.ledger.members).length;
    for (const line of [
      leader === index
        ? `[SEALER]++++++++++++++++ Generating seal on,blkNum=${number + 1},tx=0,nodeIdx=${index},hash=${hash.slice(2, 10)}...`
        : `addRawPrepare,height=${number + 1},reqIdx=${leader},hash=${hash.slice(2, 10)}...,time=0`,
      `[PBFT]checkTimeout Succ,view=${before},toView=${view},nodeIdx=${index},changeCycle=1,myNode=${shortNodeId(context.nodeId)},timecost=0`,
      `[PBFT]checkAndChangeView: Reach consensus,org_view=${before},cur_changeCycle=1,curView=${before},view=${view}`,
    ])
      context.log("info", `[CONSENSUS]${line}`);
  }
}
