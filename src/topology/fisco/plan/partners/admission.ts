import { faultTolerance, sum } from "../../../../protocols/fisco/fault-tolerance.js";
import type { ChainMembers } from "../../../../protocols/fisco/readings.js";
import type { Change } from "../../../../protocols/fisco/transactions.js";
import type { Reason } from "../../../../runtime/condition.js";
import { type DesiredMember, observer, standingOf } from "../../changes/membership.js";
import { type Consensus, catchingUp, maxBlockLag } from "../../health/quorum/consensus.js";

/** A partner's node that cannot get its role or weight yet. */
export interface WaitingNode {
  readonly name: string;
  readonly reason: Reason;
  /** Set if the wait ends without anyone's action. */
  readonly synchronising?: true;
}

/** The membership that is possible now. */
export interface Admission {
  /** The desired nodes. A waiting node is left out, or is an observer. */
  readonly desired: readonly DesiredMember[];
  /** IDs of the partners' nodes that are connected to every active sealer of this stack. */
  readonly connected: readonly string[];
  readonly waiting: readonly WaitingNode[];
}

/**
 * Postpones the admissions and promotions for which a partner's node is not ready. The stack cannot query such a node,
 * so all its own active sealers must report the node as connected and in sync.
 * @param height the block of the previous change, which a new sealer must have
 */
export function admit(consensus: Consensus, desired: readonly DesiredMember[], height: number): Admission {
  const { chain, active, responding, newest } = consensus;
  const own = responding.filter(({ state }) => active.has(state.nodeId)).map(({ state }) => state);
  const connected = desired
    .filter(
      ({ partner, id }) => partner && own.length > 0 && own.every((one) => one.gatewayPeers?.includes(id)),
    )
    .map(({ id }) => id);
  const obstacle = ({ id, role, weight, partner }: DesiredMember): Omit<WaitingNode, "name"> | undefined => {
    const now = standingOf(chain, id);
    if (now.role === "free" ? role === "free" : weight <= now.weight) return undefined;
    if (!connected.includes(id)) return { reason: "is not connected to all sealers of this stack" };
    if (role !== "sealer") return undefined;
    const highest = newest?.height ?? 0;
    const reached = Math.min(...own.map(({ peerHeights }) => peerHeights?.[id] ?? 0));
    if (now.role === "free" || reached < Math.max(1, height, highest - maxBlockLag))
      return { reason: catchingUp(reached, highest), synchronising: true };
    // Its height is only its own claim, so the chain must not depend on its owner.
    const others = [...active].filter(
      (one) => !desired.some((node) => node.id === one && node.partner === partner),
    );
    const { needed } = faultTolerance(Object.values({ ...chain.sealers, [id]: weight }));
    return sum(others.map((one) => chain.sealers[one] ?? 0)) < needed
      ? { reason: `would let ${partner} halt the chain, until more sealers of other agencies are active` }
      : undefined;
  };
  const decided = desired.map((node) => ({
    node,
    waits: node.partner && !node.settled ? obstacle(node) : undefined,
  }));
  return {
    desired: decided.flatMap(({ node, waits }) => {
      if (!waits) return node;
      return waits.synchronising && !(node.id in chain.sealers) ? { ...node, ...observer } : [];
    }),
    connected: connected.filter((id) => !(id in chain.sealers)),
    waiting: decided.flatMap(({ node, waits }) => (waits ? { name: node.name, ...waits } : [])),
  };
}

/**
 * Returns why the stack must not lower a weight while a partner's node is waiting: another owner would then hold too
 * much. The rule fisco-partner-weight counts that node, but the chain does not.
 * @param nodes all desired nodes, including the waiting ones
 */
export function weightObstacle(
  { sealers }: ChainMembers,
  changes: readonly Change[],
  nodes: readonly DesiredMember[],
  { waiting }: Admission,
): string | undefined {
  if (waiting.length === 0) return undefined;
  const partnerOf = (id: string) => nodes.find((node) => node.id === id)?.partner;
  const after = Object.entries({
    ...sealers,
    ...Object.fromEntries(changes.map(({ id, to }) => [id, to.weight])),
  });
  const { mayFail } = faultTolerance(after.map(([, weight]) => weight));
  const heavy = nodes.find(
    ({ partner }) =>
      partner &&
      changes.some(({ id, from, to }) => partnerOf(id) !== partner && to.weight < from.weight) &&
      sum(after.map(([id, weight]) => (partnerOf(id) === partner ? weight : 0))) > mayFail,
  );
  return (
    heavy &&
    `${heavy.partner} could halt the chain on its own until ${waiting.map(({ name }) => name).join(", ")} has joined; wait, or lower its weight in fisco.partners.${heavy.partner}.nodes`
  );
}
